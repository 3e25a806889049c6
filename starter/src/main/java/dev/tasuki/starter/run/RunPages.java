package dev.tasuki.starter.run;

import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.view.ChatNotes;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.starter.lock.RunLocks;
import dev.tasuki.starter.run.listing.RunIndex;
import dev.tasuki.starter.run.restore.RestoreWatch;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.run.slack.FinalUpdateWorkflow;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Shows one run to one user. */
public record RunPages(
    TemporalRuns temporal,
    RunViewers viewers,
    RunIndex index,
    RestoreWatch restore,
    RunLinks links,
    RunOccasions occasions,
    Allowances allowances) {
  RunPage of(
      Person person, String id, Optional<ItemSelection> items, UnaryOperator<RunView> checkOffers) {
    viewers.check(person, id);
    RunView view;
    try {
      // The lock may have had another holder when the run asked for it.
      view =
          viewers.view(
              person, RunLocks.live(viewers.view(person, temporal.view(id, items)), temporal));
    } catch (RunbookException e) {
      if (e.error() != RunbookError.NO_WORKER) {
        throw e;
      }
      throw new RunbookException(
          RunbookError.NO_WORKER, Text.of("no-worker.run-with-state", index.known(id)), e);
    }
    allowances.checkView(person, view.runbook(), view.target());
    boolean commanderAsked =
        view.open().approvals().stream()
            .flatMap(approval -> approval.approvals().stream())
            .anyMatch(groups -> groups.contains(IncidentView.COMMANDER));
    Person deciding =
        commanderAsked ? occasions.deciding(person, temporal.known(id).incident()) : person;
    List<String> yours =
        view.open().approvals().stream()
            .filter(approval -> mayAnswer(deciding, view, approval))
            .map(OpenApproval::gate)
            .toList();
    boolean delivered =
        view.state().ended()
            && ChatNotes.isBehind(view)
            && temporal.presence(FinalUpdateWorkflow.idOf(view.start().firstRunId()))
                == RunPresence.OVER;
    RunView shown = delivered ? ChatNotes.caughtUp(view) : view;
    List<Text> notes =
        Stream.concat(restore.about(id).stream(), shown.progress().noteTexts().stream()).toList();
    return new RunPage(
        checkOffers.apply(shown.withNotes(notes)), links.of(id, view.start().firstRunId()), yours);
  }

  /** If Temporal has lost the run, makes the error report what the journal knows about it. */
  RunbookException withJournal(Person person, String id, RunbookException unknown) {
    Optional<Text> kept =
        restore
            .about(id)
            .filter(
                _ -> unknown.error() == RunbookError.RUN_UNKNOWN && viewers.mayView(person, id));
    return kept.isPresent()
        ? new RunbookException(RunbookError.RUN_UNKNOWN, kept.get(), unknown)
        : unknown;
  }

  /** Whether the person is one of those whom this approval request still waits for. */
  public static boolean mayAnswer(Person person, RunView view, OpenApproval approval) {
    return !view.start().requester().name().equals(person.name())
        && approval.excluded().stream().noneMatch(one -> one.person().equals(person.name()))
        && !approval.approved().contains(person.name())
        && approval.approvals().stream()
            .flatMap(List::stream)
            .anyMatch(group -> person.groups().contains(group));
  }
}
