package dev.tasuki.protocol.policy;

import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Target;
import java.util.List;

/**
 * What {@code policy.may} means for incidents: they count as being in the environments of their
 * targets.
 */
public record IncidentRights(Allowances allowances, TargetLookup targets) {
  public boolean mayView(Person person, List<String> names) {
    return allowances.isAgent(person)
        ? names.stream().allMatch(name -> allowances.mayName(person, name))
        : may(person, Verb.VIEW, names);
  }

  public boolean mayCommand(Person person, List<String> names) {
    return !person.groups().isEmpty() && mayView(person, names) && may(person, Verb.COMMAND, names);
  }

  private boolean may(Person person, Verb verb, List<String> names) {
    return names.isEmpty()
        ? allowances.mayAnything(person, verb)
        : names.stream()
            .allMatch(name -> allowances.mayAnything(person, verb, name, environment(name)));
  }

  /** A target that is no longer configured counts as production. */
  public String environment(String target) {
    return targets.find(target).orElseGet(Target::none).environment();
  }
}
