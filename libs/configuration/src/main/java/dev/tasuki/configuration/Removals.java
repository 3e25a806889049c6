package dev.tasuki.configuration;

import dev.tasuki.configuration.policy.Group;
import dev.tasuki.configuration.policy.Member;
import dev.tasuki.configuration.policy.People;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Applies the removals of a file that was refused: of members, tokens, Slack users and places in
 * groups.
 */
final class Removals {
  private Removals() {}

  static People apply(People inForce, People refused) {
    // A file in which no member can be found has a mistake in that section, and would lock
    // everybody out.
    if (refused.members().isEmpty()) {
      return inForce;
    }
    SortedMap<String, Member> members = new TreeMap<>();
    inForce
        .members()
        .forEach((name, member) -> {
          Member still = refused.members().get(name);
          if (still != null) {
            members.put(
                name,
                new Member(
                    name,
                    member.slackUser().filter(user -> still.slackUser().equals(Optional.of(user))),
                    member.tokens().stream().filter(still.tokens()::contains).toList(),
                    member.substitute(),
                    member.contact()));
          }
        });
    SortedMap<String, Group> groups = new TreeMap<>();
    inForce
        .groups()
        .forEach((name, group) -> {
          List<String> listed = refused.groups().getOrDefault(name, group).members();
          List<String> left =
              group.members().stream()
                  .filter(member -> members.containsKey(member) && listed.contains(member))
                  .toList();
          groups.put(
              name, new Group(name, left, group.escalatesTo(), group.pager(), group.slackGroup()));
        });
    return new People(members, groups, inForce.roles(), inForce.duty());
  }
}
