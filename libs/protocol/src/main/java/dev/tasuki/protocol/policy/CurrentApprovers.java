package dev.tasuki.protocol.policy;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.Group;
import dev.tasuki.configuration.policy.People;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Target;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What a signed approval is still worth after tasuki.yml has changed. */
public final class CurrentApprovers {
  private final TasukiConfiguration configuration;
  private final Allowances allowances;

  public CurrentApprovers(TasukiConfiguration configuration) {
    this.configuration = configuration;
    this.allowances = Allowances.of(configuration);
  }

  /**
   * The approver with those of the signed groups that today's file confirms; empty if the person is
   * no longer a member, or may no longer decide there.
   *
   * @param at when the person approved: the end of a shift or of a substitution voids nothing
   */
  public Optional<Person> of(Person signed, Instant at, String runbook, Target target) {
    People people = configuration.people();
    if (!people.members().containsKey(signed.name())) {
      return Optional.empty();
    }
    List<String> listed = people.groupsOf(signed.name(), at);
    List<String> groups =
        signed.groups().stream()
            .filter(group -> listed.contains(group) || keptElsewhere(people, group))
            .toList();
    return Optional.of(new Person(signed.name(), groups))
        .filter(person -> allowances.may(person, Verb.DECIDE, runbook, target));
  }

  /** The file does not say who is in a user group of Slack, or who commands an incident. */
  private static boolean keptElsewhere(People people, String name) {
    Group group = people.groups().get(name);
    return group == null ? name.equals(IncidentView.COMMANDER) : group.slackGroup().isPresent();
  }
}
