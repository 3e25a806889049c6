package dev.tasuki.activities.recipient;

import dev.tasuki.configuration.policy.Member;
import dev.tasuki.configuration.policy.People;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The recipients of an incident notice, by current group membership.
 *
 * @param members deduplicated and sorted by name
 * @param missed a line for each name that resolves to no one with access to the incident, and for
 *     each on-call schedule problem
 */
public record Audience(List<Member> members, List<Text> missed) {
  public Audience {
    members = List.copyOf(members);
    missed = List.copyOf(missed);
  }

  /** Of a restricted incident, only those of its group. */
  public static Audience of(List<String> names, IncidentView incident, Addressees addressees) {
    People people = addressees.people();
    Instant now = addressees.clock().instant();
    String only = incident.opening().restrictedTo();
    SortedMap<String, Member> members = new TreeMap<>();
    List<Text> missed = new ArrayList<>();
    for (String name : names) {
      List<String> meant =
          (name.startsWith("@") ? people.membersOf(group(name, people), now) : List.of(name))
              .stream()
                  .filter(person -> people.members().containsKey(person))
                  .filter(person -> only.isEmpty() || people.groupsOf(person, now).contains(only))
                  .toList();
      meant.forEach(person -> members.put(person, addressees.person(person)));
      if (meant.isEmpty()) {
        missed.add(Text.of("notice.nobody", name));
      }
      people.duty().values().stream()
          .filter(schedule -> schedule.group().equals(group(name, people)))
          .forEach(schedule -> missed.addAll(schedule.problems(now)));
    }
    return new Audience(List.copyOf(members.values()), missed);
  }

  /** The group that a name means in this installation. */
  public static String group(String name, People people) {
    return people.roles().getOrDefault(name, name);
  }

  public List<String> slackUsers() {
    return members.stream().flatMap(member -> member.slackUser().stream()).toList();
  }
}
