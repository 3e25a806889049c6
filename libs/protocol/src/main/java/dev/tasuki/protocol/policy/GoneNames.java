package dev.tasuki.protocol.policy;

import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.Group;
import dev.tasuki.configuration.policy.People;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.runs.signed.BreakGlass;
import dev.tasuki.runs.signed.BrokenGate;
import dev.tasuki.runs.signed.ContainFirst;
import dev.tasuki.runs.signed.Person;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the members and groups that something stored waits for and tasuki.yml no longer has. */
public final class GoneNames {
  private final TasukiConfiguration configuration;

  private final IncidentRights rights;

  public GoneNames(TasukiConfiguration configuration) {
    this.configuration = configuration;

    this.rights = new IncidentRights(Allowances.of(configuration), new TargetLookup(configuration));
  }

  /**
   * Its commander, if that person can no longer command it, and the vacant owners of its regulatory
   * notifications.
   */
  public List<String> in(IncidentView incident, Instant now) {
    return Stream.concat(
            incident.commander().map(IncidentView.Said::by).stream()
                .filter(name -> !canCommand(name, incident.opening(), now)),
            incident.duties().stream()
                .map(clock -> clock.duty().owner())
                .filter(owner -> !owner.isEmpty() && vacant(owner)))
        .distinct()
        .toList();
  }

  /** In doubt the person can: a shift that has ended, or a user group of Slack, removes nobody. */
  boolean canCommand(String name, IncidentOpening opening, Instant now) {
    People people = configuration.people();
    List<String> present = people.groupsOf(name, now);
    List<String> possible =
        people.groups().values().stream()
            .filter(group ->
                present.contains(group.name())
                    || group.members().contains(name)
                    || group.slackGroup().isPresent())
            .map(Group::name)
            .toList();
    return people.members().containsKey(name)
        && rights.mayCommand(new Person(name, possible), opening.targets())
        && (opening.restrictedTo().isEmpty() || possible.contains(opening.restrictedTo()));
  }

  /**
   * The groups that may review a gate: its own; if that is vacant, the one that reviews such gates
   * today; if there is none, every group.
   */
  public List<String> reviewers(BrokenGate gate) {
    Optional<String> today =
        gate.within().isPresent()
            ? configuration.policy().containFirst().map(ContainFirst::review)
            : configuration.policy().breakGlass().map(BreakGlass::review);
    return Stream.concat(Stream.of(gate.review()), today.stream())
        .filter(group -> !vacant(group))
        .findFirst()
        .map(List::of)
        .orElseGet(() -> List.copyOf(configuration.people().groups().keySet()));
  }

  private boolean vacant(String name) {
    People people = configuration.people();
    Group group = people.groups().get(people.roles().getOrDefault(name, name));
    return group == null
        ? !people.members().containsKey(name)
        : group.members().isEmpty() && group.slackGroup().isEmpty();
  }
}
