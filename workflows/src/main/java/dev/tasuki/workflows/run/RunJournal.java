package dev.tasuki.workflows.run;

import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.journal.RunEntries;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenItems;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.interpreter.Interpreter;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.protocol.CallKind;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.unsafe.WorkflowUnsafe;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Writes what a run asks, counts and concludes, within the workflow task that does so. A task whose
 * entries are not stored fails and is repeated. Nothing of it is in the history, so a journal can
 * be switched on under open runs.
 */
final class RunJournal {
  private final Journal journal;
  private final Verifier keys;
  private final Supplier<Optional<Instant>> failover;

  /** Absent where there is no journal, or no run. */
  private final Optional<Started.Fine> run;

  private final List<Function<RunEntries, JournalEntry>> due = new ArrayList<>();
  private final NavigableSet<String> seen = new TreeSet<>();
  private int evidenceSeen;

  /** An error, so that no handler takes it for a failure of the run. */
  private static final class NotStored extends Error {
    private static final long serialVersionUID = 1L;

    NotStored(RunbookException why) {
      super(why.error().id() + ": " + why.getMessage(), why);
    }
  }

  /** A journal that writes nothing. */
  static RunJournal none() {
    return new RunJournal(
        Journal.NONE, new Verifier(new TreeMap<>()), Optional.empty(), Optional::empty);
  }

  RunJournal(
      Journal journal, Verifier keys, Started started, Supplier<Optional<Instant>> failover) {
    this(
        journal,
        keys,
        !journal.equals(Journal.NONE) && started instanceof Started.Fine fine
            ? Optional.of(fine)
            : Optional.empty(),
        failover);
  }

  private RunJournal(
      Journal journal,
      Verifier keys,
      Optional<Started.Fine> run,
      Supplier<Optional<Instant>> failover) {
    this.failover = failover;
    this.journal = journal;
    this.keys = keys;
    this.run = run;
    // The execution before this one has written what is open.
    run.filter(fine -> fine.input().carried().isPresent())
        .ifPresent(fine -> notice(fine.interpreter().excerpt().view()));
    due.clear();
  }

  void began(RunInput input) {
    if (input.carried().isEmpty()) {
      boolean child = Workflow.getInfo().getParentWorkflowId().isPresent();
      due.add(entries -> {
        journal.attach(input.start().body().definitionDigest(), () -> Json.write(input.runbook()));
        return entries.start(input.start(), child);
      });
      write();
    }
  }

  /** Directly before the run counts what a person said. */
  void counts(Signed<?> order, String clickId) {
    if (run.isPresent()) {
      RunView view = run.get().interpreter().excerpt().view();
      notice(view);
      due.add(entries -> entries.counted(order, clickId, view.open().approvals()));
      write();
    }
  }

  void uncounted(DecisionRecord decision, String why) {
    due.add(entries -> entries.uncounted(decision, why));
    write();
  }

  /** Written when the run is shown next. */
  void failed(RunOrder.Call call, CallFailure failure) {
    if (call.kind() == CallKind.CHANGE
        && failure.unknown()
        && call.input() instanceof ActionCall attempt) {
      due.add(entries -> entries.lost(call.activity(), attempt, failure.message().english()));
    }
  }

  /** The end of the run, with a warning if its list of changes may be incomplete. */
  RunOrder.Finish completed(Interpreter ended, RunOrder.Finish finish) {
    if (isSo("tasuki-forgotten-changes", () -> confirmsLoss(ended))) {
      return ended.warnOfForgottenChanges();
    }
    return isSo(
            "tasuki-failed-over",
            () -> failover.get().filter(ended::mayHaveChangedBefore).isPresent())
        ? ended.warnOfFailover()
        : finish;
  }

  /** Only a yes leaves a marker in the history, from which a replay takes the answer. */
  private static boolean isSo(String marker, BooleanSupplier question) {
    return (WorkflowUnsafe.isReplaying() || question.getAsBoolean())
        && Workflow.getVersion(marker, Workflow.DEFAULT_VERSION, 1) != Workflow.DEFAULT_VERSION;
  }

  /** This process may have read another worker's intent, and not yet that it came to nothing. */
  private boolean confirmsLoss(Interpreter ended) {
    if (!ended.hasForgotten(journal)) {
      return false;
    }
    WorkflowUnsafe.deadlockDetectorOff(journal::catchUp);
    return ended.hasForgotten(journal);
  }

  void shown(RunView view) {
    if (run.isPresent()) {
      notice(view);
    }
    write();
  }

  private void notice(RunView view) {
    view.results().evidence().stream()
        .skip(evidenceSeen)
        .forEach(it -> due.add(entries -> entries.evidence(it)));
    evidenceSeen = view.results().evidence().size();
    // The view may be folded, and the journal needs every item.
    Interpreter interpreter = run.orElseThrow().interpreter();
    OpenItems open = interpreter.unseen(seen::add);
    open.approvals().forEach(it -> due.add(entries -> entries.approvalRequest(it)));
    open.forms().forEach(it -> due.add(entries -> entries.form(it)));
    open.held().forEach(it -> due.add(entries -> entries.hold(it)));
    if (view.state().ended() && seen.add("end")) {
      due.add(entries -> entries.end(interpreter.view()));
    }
  }

  private void write() {
    if (run.isPresent() && !due.isEmpty() && !WorkflowUnsafe.isReplaying()) {
      RunEntries entries =
          new RunEntries(
              run.get().reference(),
              Workflow.getInfo().getRunId(),
              run.get().input().start().body().target().name(),
              keys,
              Instant.ofEpochMilli(Workflow.currentTimeMillis()));
      try {
        WorkflowUnsafe.deadlockDetectorOff(
            () -> journal.append(due.stream().map(entry -> entry.apply(entries)).toList()));
      } catch (RunbookException e) {
        throw new NotStored(e);
      }
    }
    due.clear();
  }
}
