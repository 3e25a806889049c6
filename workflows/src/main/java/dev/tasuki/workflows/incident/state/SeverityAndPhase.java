package dev.tasuki.workflows.incident.state;

import static dev.tasuki.workflows.incident.state.IncidentContext.refused;

import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.stream.Stream;

/** Changes severity and phase, with all that follows for pages and status updates. */
final class SeverityAndPhase {
  private final IncidentContext incident;
  private final IncidentMemory memory;
  private final IncidentPages calls;
  private final StatusUpdateCadence statusUpdates;
  private final Commanders commanders;

  SeverityAndPhase(
      IncidentContext incident,
      IncidentPages calls,
      StatusUpdateCadence statusUpdates,
      Commanders commanders) {
    this.incident = incident;
    this.memory = incident.memory;
    this.calls = calls;
    this.statusUpdates = statusUpdates;
    this.commanders = commanders;
  }

  Runnable severity(Person person, IncidentCommand.SetSeverity set) {
    if (set.severity() == memory.severity) {
      throw refused(Text.of("incident.same-severity", memory.severity));
    }
    if (memory.severity.above(set.severity())) {
      if (memory.commander.isEmpty()) {
        throw refused(Text.of("incident.use-acknowledge"));
      }
      incident.requireCommander(person, false);
      if (set.reason().isBlank()) {
        throw new RunbookException(RunbookError.REASON_MISSING, Text.of("incident.no-reason"));
      }
    }
    return () -> change(set.severity(), Kind.SEVERITY, person.name(), set.reason());
  }

  /** As a legal clock does when it starts. */
  void raiseToWorst(String by, String reason) {
    if (memory.severity != IncidentSeverity.SEV1 && memory.phase.active()) {
      change(IncidentSeverity.SEV1, Kind.SEVERITY, by, reason);
    }
  }

  private void change(IncidentSeverity severity, Kind kind, String by, String reason) {
    boolean raised = severity.above(memory.severity);
    memory.severity = severity;
    memory.severitySince = incident.now;
    memory.acuteSince = incident.now;
    incident.announce(kind, by, severity.word(), reason);
    if (raised && memory.phase.active()) {
      calls.widen(by);
    } else {
      calls.end(IncidentMemory.Purpose.SEVERITY);
    }
    calls.endUnwanted();
    statusUpdates.adjust();
  }

  /** The later phases stop clocks, so they are the commander's word. */
  Runnable phase(Person person, IncidentCommand.SetPhase set) {
    if (set.phase() == IncidentPhase.CLOSED) {
      throw refused(Text.of("incident.use-close"));
    }
    if (set.phase() == memory.phase) {
      throw refused(Text.of("incident.same-phase", memory.phase.word()));
    }
    if (!set.phase().acute()) {
      incident.requireCommander(person, true);
    }
    return () -> {
      incident.announce(Kind.PHASE, person.name(), set.phase().word(), set.text());
      enter(set.phase());
    };
  }

  void enter(IncidentPhase phase) {
    IncidentPhase before = memory.phase;
    memory.phase = phase;
    memory.phaseSince = incident.now;
    if (phase.acute() && !before.acute()) {
      memory.acuteSince = incident.now;
    }
    if (phase.active() && !before.active()) {
      memory.commandEnds = incident.now.plus(incident.origin.rules().longestCommand());
      calls.widen("");
    }
    if (!phase.active()) {
      commanders.withdraw();
    }
    calls.endUnwanted();
    statusUpdates.adjust();
  }

  Stream<Deadline> deadlines() {
    return incident
        .rule()
        .raiseAfter()
        .filter(_ -> memory.phase.acute() && memory.severity != IncidentSeverity.SEV1)
        .map(after ->
            new Deadline(
                memory.acuteSince.plus(after),
                () -> change(memory.severity.raised(), Kind.RAISED_BY_TIME, "", "")))
        .stream();
  }
}
