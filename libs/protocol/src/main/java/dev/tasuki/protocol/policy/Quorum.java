package dev.tasuki.protocol.policy;

import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.runs.signed.Person;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/** Whether enough of the right approvers have approved: each approval by a person of its own. */
public final class Quorum {
  private Quorum() {}

  public static boolean reached(GatePolicy policy, List<Person> approved) {
    return fill(policy.approvals(), 0, new ArrayList<>(approved));
  }

  /**
   * The approvals that are still needed, each with the groups of which one member can give it.
   * Somebody who has approved and is in several groups leaves the choice among them open.
   */
  public static List<List<String>> missing(GatePolicy policy, List<Person> approved) {
    List<List<String>> given = new ArrayList<>();
    List<List<String>> open = new ArrayList<>();
    for (List<String> groups : policy.approvals()) {
      given.add(groups);
      if (!fill(given, 0, new ArrayList<>(approved))) {
        open.add(given.removeLast());
      }
    }
    return open.stream().map(groups -> withAlternatives(groups, given, approved)).toList();
  }

  private static List<String> withAlternatives(
      List<String> open, List<List<String>> given, List<Person> approved) {
    SequencedSet<String> groups = new LinkedHashSet<>(open);
    for (int i = 0; i < given.size(); i++) {
      List<List<String>> instead = new ArrayList<>(given);
      instead.set(i, open);
      if (fill(instead, 0, new ArrayList<>(approved))) {
        groups.addAll(given.get(i));
      }
    }
    return List.copyOf(groups);
  }

  /** Whether the person's word counts towards one of the approvals. */
  public static boolean mayDecide(GatePolicy policy, Person person) {
    return policy.approvals().stream().anyMatch(groups -> inAny(person, groups));
  }

  private static boolean fill(List<List<String>> approvals, int next, List<Person> left) {
    if (next == approvals.size()) {
      return true;
    }
    for (Person person : List.copyOf(left)) {
      if (inAny(person, approvals.get(next))) {
        left.remove(person);
        if (fill(approvals, next + 1, left)) {
          return true;
        }
        left.add(person);
      }
    }
    return false;
  }

  public static boolean inAny(Person person, List<String> named) {
    return named.stream()
        .anyMatch(one -> person.groups().contains(one) || person.name().equals(one));
  }
}
