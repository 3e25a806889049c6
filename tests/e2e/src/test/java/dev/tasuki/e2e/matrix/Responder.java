package dev.tasuki.e2e.matrix;

import dev.tasuki.processes.Await;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.AnswerRecord;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.workflows.run.RunOperations;
import io.grpc.StatusRuntimeException;
import io.temporal.api.workflow.v1.WorkflowExecutionInfo;
import io.temporal.client.UpdateOptions;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowUpdateStage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/** Somebody who answers what a run asks, by looking at the ledger as a person would. */
final class Responder {
  static final Person REQUESTER = new Person("ichiro", List.of("@sre"));
  private static final Person HANAKO = new Person("hanako", List.of("@sre"));
  private static final Duration PATIENCE = Duration.ofMinutes(4);

  private final WorkflowClient client;
  private final Signer signer;
  private final Ledger ledger;
  private final String run;
  private final Plan.Manner manner;
  private final SortedMap<String, String> clicks = new ConcurrentSkipListMap<>();
  private int approvals;
  private volatile Optional<Seen> last = Optional.empty();

  /** A view, and the execution as Temporal described it just before. */
  private record Seen(WorkflowExecutionInfo execution, RunView view) {}

  /**
   * One who answers.
   *
   * @param manner what is ordered for a step that was refused for good
   */
  Responder(WorkflowClient client, Signer signer, Ledger ledger, String run, Plan.Manner manner) {
    this.client = client;
    this.signer = signer;
    this.ledger = ledger;
    this.run = run;
    this.manner = manner;
  }

  /** How many approval requests this person has approved. */
  int approvals() {
    return approvals;
  }

  /** The run, once it is so. */
  RunView await(String what, Predicate<RunView> condition) {
    AtomicReference<Optional<RunView>> seen = new AtomicReference<>(Optional.empty());
    boolean came =
        Await.until(
            PATIENCE,
            () -> {
              Optional<RunView> view = look();
              if (view.isPresent()) {
                seen.set(view);
              }
              return view.filter(condition).isPresent();
            });
    if (!came) {
      throw new AssertionError(run + " never " + what + "; last seen: " + seen.get());
    }
    return seen.get().orElseThrow();
  }

  RunView awaitApprovalRequest() {
    return await("asks", view -> !view.open().approvals().isEmpty());
  }

  /** Waits until it asks, and approves. */
  void approve() {
    awaitApprovalRequest();
    await(
        "was approved",
        view ->
            view.open().approvals().isEmpty()
                || (decide(view, view.open().approvals().getFirst()) && look().isPresent()));
  }

  /** Answers whatever comes, to the end. */
  RunView attend() {
    return await(
        "ends",
        view -> {
          answer(view);
          return view.state().ended();
        });
  }

  /** Answers what it asks now. */
  void answer(RunView view) {
    if (!view.state().ended()) {
      decide(view);
      view.open().forms().forEach(form -> done(view, form));
      orderWhatIsHeld(view);
    }
  }

  void decide(RunView view) {
    view.open().approvals().forEach(request -> decide(view, request));
  }

  /** However often this is said, it is one click. */
  void orderWhatIsHeld(RunView view) {
    view.open().held().forEach(held -> order(view, held));
  }

  /** Aborts it, with everything taken back. */
  void abort() {
    await(
        "was aborted",
        view -> view.state().ended() || order(view, "", 0, new Plan.Manner(WayOn.ABORT, true)));
  }

  /**
   * Empty while there is nobody to answer. A query costs far more than a description, so a run is
   * queried again only when its history has changed.
   */
  Optional<RunView> look() {
    try {
      // Each heartbeat counts as a transition.
      WorkflowExecutionInfo execution =
          stub().describe().getWorkflowExecutionInfo().toBuilder()
              .clearStateTransitionCount()
              .build();
      Seen seen =
          last.filter(before -> before.execution().equals(execution))
              .orElseGet(
                  () -> new Seen(execution, stub().query(RunOperations.VIEW, RunView.class)));
      last = Optional.of(seen);
      return Optional.of(seen.view());
    } catch (WorkflowException | StatusRuntimeException e) {
      return Optional.empty();
    }
  }

  private WorkflowStub stub() {
    return client.newUntypedWorkflowStub(run);
  }

  private boolean decide(RunView view, OpenApproval request) {
    boolean counted =
        sent(
            RunOperations.DECIDE,
            signer.sign(
                new DecisionRecord(
                    run,
                    view.start().firstRunId(),
                    request.gate(),
                    request.revision(),
                    request.digest(),
                    HANAKO,
                    Verdict.APPROVE,
                    "",
                    UUID.randomUUID().toString(),
                    Instant.now())));
    approvals += counted ? 1 : 0;
    return counted;
  }

  /** Says that work by hand is done. */
  private void done(RunView view, OpenForm form) {
    var _ =
        sent(
            RunOperations.ANSWER,
            signer.sign(
                new AnswerRecord(
                    run,
                    view.start().firstRunId(),
                    form.path(),
                    form.revision(),
                    new TreeMap<>(),
                    List.of(),
                    HANAKO,
                    UUID.randomUUID().toString(),
                    Instant.now())));
  }

  private void order(RunView view, HeldStep held) {
    boolean unknown = held.code().equals(RunbookError.OUTCOME_UNKNOWN.id());
    Plan.Manner order;
    if (unknown) {
      boolean repeat = held.ways().contains(WayOn.RETRY);
      WayOn not = repeat ? WayOn.RETRY : WayOn.SKIP;
      order = new Plan.Manner(happened(held) ? WayOn.DONE : not, false);
    } else if (held.code().equals(RunbookError.TARGET_DENIED.id())) {
      order = manner;
    } else {
      order = new Plan.Manner(WayOn.RETRY, false);
    }
    var _ = order(view, held.path(), held.revision(), order);
  }

  /** Says what is to become of a held step. */
  void order(RunView view, HeldStep held, WayOn way) {
    var _ = order(view, held.path(), held.revision(), new Plan.Manner(way, false));
  }

  private boolean order(RunView view, String path, int revision, Plan.Manner order) {
    String what = path + " " + revision + " " + order;
    String click = clicks.computeIfAbsent(what, _ -> UUID.randomUUID().toString());
    return sent(
        RunOperations.COMMAND,
        signer.sign(
            new CommandRecord(
                run,
                view.start().firstRunId(),
                path,
                revision,
                order.way(),
                order.undo(),
                HANAKO,
                "looked at the ledger",
                click,
                Instant.now(),
                new TreeMap<>(),
                order.way() == WayOn.DONE ? "the ledger" : "")));
  }

  private boolean happened(HeldStep held) {
    String entry = String.valueOf(held.input().get("entry"));
    String written = LedgerAction.inverse(held.action()) ? Entry.undoing(entry) : entry;
    return ledger.effects(new Entry(run, written)) > 0;
  }

  private <T> boolean sent(String update, Signed<T> what) {
    try {
      stub()
          .startUpdate(
              UpdateOptions.newBuilder(Answer.class)
                  .setUpdateName(update)
                  .setUpdateId(UUID.randomUUID().toString())
                  .setWaitForStage(WorkflowUpdateStage.COMPLETED)
                  .build(),
              what)
          .getResult();
      return true;
    } catch (WorkflowException | StatusRuntimeException e) {
      // Refused, since it has been answered meanwhile, or nobody is there: look again.
      return false;
    }
  }
}
