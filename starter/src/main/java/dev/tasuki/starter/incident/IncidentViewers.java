package dev.tasuki.starter.incident;

import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.protocol.policy.IncidentRights;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.view.RefusalLines;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;

/** Keeps from users what {@code policy.may} does not let them see of incidents, or say. */
final class IncidentViewers {
  private final Allowances allowances;
  private final IncidentRights rights;

  IncidentViewers(Allowances allowances, TargetLookup targets) {
    this.allowances = allowances;
    this.rights = new IncidentRights(allowances, targets);
  }

  boolean mayView(Person person, List<String> names) {
    return rights.mayView(person, names);
  }

  /** An agent may add notes to what it sees, and nothing else. */
  void checkCommand(Person person, List<String> names, IncidentCommand command) {
    if (!(allowances.isAgent(person) && command instanceof IncidentCommand.Fact)) {
      checkCommand(person, names);
    }
  }

  void checkCommand(Person person, List<String> names) {
    if (!rights.mayCommand(person, names)) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED, Text.of("incident.may-not-update", person.name()));
    }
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
        refusal.error(), RefusalLines.of(refusal.text()).stream().findFirst().orElse(Text.EMPTY));
  }

  private List<String> hidden(Person person, IncidentView view) {
    return view.runs().stream()
        .filter(run ->
            !allowances.mayView(
                person, run.runbook(), run.target(), rights.environment(run.target())))
        .map(IncidentRun::id)
        .toList();
  }
}
