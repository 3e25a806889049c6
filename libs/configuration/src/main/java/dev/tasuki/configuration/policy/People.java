package dev.tasuki.configuration.policy;

import dev.tasuki.configuration.binding.SortedMaps;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Who is who.
 *
 * @param members by name, in lower case
 * @param groups by name with {@code @}
 * @param roles a group that runbooks name → the one that it is here
 * @param duty on-call schedules by name. Their groups are among {@code groups}, with everybody who
 *     is on call at some time as members; {@link #membersOf} says who is in one now
 */
public record People(
    SortedMap<String, Member> members,
    SortedMap<String, Group> groups,
    SortedMap<String, String> roles,
    SortedMap<String, OnCallSchedule> duty) {
  public People {
    members = SortedMaps.copyOf(members);
    groups = SortedMaps.copyOf(groups);
    roles = SortedMaps.copyOf(roles);
    duty = SortedMaps.copyOf(duty);
  }

  /** Members of whom runbooks know the groups. */
  public People(SortedMap<String, Member> members, SortedMap<String, Group> groups) {
    this(members, groups, new TreeMap<>(), new TreeMap<>());
  }

  /** The groups of a member, and of those whom that member stands in for; sorted. */
  public List<String> groupsOf(String member, Instant now) {
    LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
    List<String> who =
        Stream.concat(
                Stream.of(member),
                members.values().stream()
                    .filter(away -> stoodInBy(away, member, today))
                    .map(Member::name))
            .toList();
    return groups.values().stream()
        .filter(group -> listedIn(group, now).stream().anyMatch(who::contains))
        .map(Group::name)
        .toList();
  }

  /** Who is in a group at this moment, with those who stand in for them; sorted. */
  public List<String> membersOf(String group, Instant now) {
    return members.keySet().stream().filter(one -> groupsOf(one, now).contains(group)).toList();
  }

  /** The same without those who stand in. */
  public List<String> listedIn(Group group, Instant now) {
    for (OnCallSchedule schedule : duty.values()) {
      if (group.name().equals(schedule.group())) {
        return schedule.onCall(now);
      }
      if (group.name().equals(schedule.backupGroup())) {
        return schedule.backup(now);
      }
    }
    return group.members();
  }

  private static boolean stoodInBy(Member away, String member, LocalDate today) {
    return away.substitute()
        .filter(substitute -> substitute.by().equals(member))
        .filter(substitute -> today.isBefore(substitute.until()))
        .isPresent();
  }
}
