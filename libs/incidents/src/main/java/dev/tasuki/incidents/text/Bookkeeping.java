package dev.tasuki.incidents.text;

import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.runs.view.parts.RunChange;
import java.util.Set;
import java.util.stream.Stream;

/** Actions that record something or tell users, and change no system that an incident is about. */
public final class Bookkeeping {
  /** Whole names, because a team's own {@code mail.purge-queue} does change a system. */
  private static final Set<String> ACTIONS =
      Set.of(
          "incident.diagnose",
          "incident.found",
          "incident.get",
          "incident.open",
          "incident.todo",
          "incident.update",
          "mail.send",
          "pager.event",
          "pager.get",
          "people.notify",
          "people.task",
          "phone.call",
          "slack.open-channel",
          "slack.post",
          "ticket.create",
          "ticket.find",
          "ticket.get",
          "ticket.update");

  private Bookkeeping() {}

  public static boolean is(String action) {
    return ACTIONS.contains(action);
  }

  /** Whether the action changes a system, also by hand. */
  public static boolean changesSystem(String action) {
    return !is(action) || action.equals("people.task");
  }

  /** Whether the run only leads the incident itself, such as its first response or its closing. */
  public static boolean is(IncidentRun run) {
    return run.runbook().startsWith("incident-") && realChanges(run).findAny().isEmpty();
  }

  /** The changes of a run without those. */
  public static Stream<RunChange> realChanges(IncidentRun run) {
    return run.changes().stream().filter(change -> changesSystem(change.action()));
  }
}
