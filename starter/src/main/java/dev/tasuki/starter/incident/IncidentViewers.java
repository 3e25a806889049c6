package dev.tasuki.starter.incident;

import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.Verb;
import dev.tasuki.incident.IncidentRun;
import dev.tasuki.incident.IncidentView;
import dev.tasuki.policy.Allowances;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.record.Person;
import dev.tasuki.record.Target;
import java.util.List;
import java.util.Optional;

/**
 * What {@code policy.may} means for incidents: they count as being in the environments of their
 * targets.
 */
final class IncidentViewers {
  private final Allowances allowances;
  private final TargetLookup targets;

  IncidentViewers(Allowances allowances, TargetLookup targets) {
    this.allowances = allowances;
    this.targets = targets;
  }

  boolean mayView(Person person, List<String> names) {
    return may(person, Verb.VIEW, names);
  }

  void checkCommand(Person person, List<String> names) {
    if (person.groups().isEmpty() || !mayView(person, names) || !may(person, Verb.COMMAND, names)) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED,
          "\"%s\" may say nothing to incidents there; that takes a group, and the verbs \"view\" and \"command\""
              .formatted(person.name()));
    }
  }

  private boolean may(Person person, Verb verb, List<String> names) {
    return names.isEmpty()
        ? allowances.mayAnything(person, verb, Optional.empty())
        : names.stream()
            .allMatch(name -> allowances.mayAnything(person, verb, Optional.of(environment(name))));
  }

  /** A target that is no longer configured counts as production. */
  private String environment(String target) {
    return targets.find(target).orElseGet(Target::none).environment();
  }

  /** Without the runs that the person may not view. */
  IncidentView shown(Person person, IncidentView view) {
    return view.without(hidden(person, view));
  }

  /** A refusal of closing, without the lines about such runs. */
  RunbookException said(Person person, IncidentView view, RunbookException refusal) {
    List<String> hidden = hidden(person, view);
    if (refusal.error() != RunbookError.CLOSING_REFUSED || hidden.isEmpty()) {
      return refusal;
    }
    return new RunbookException(
        refusal.error(), String.valueOf(refusal.getMessage()).lines().findFirst().orElse(""));
  }

  private List<String> hidden(Person person, IncidentView view) {
    return view.runs().stream()
        .filter(
            run ->
                !allowances.mayView(person, run.runbook(), run.target(), environment(run.target())))
        .map(IncidentRun::id)
        .toList();
  }
}
