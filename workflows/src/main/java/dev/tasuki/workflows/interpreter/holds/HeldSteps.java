package dev.tasuki.workflows.interpreter.holds;

import dev.tasuki.protocol.pause.Frozen;
import dev.tasuki.protocol.pause.Standstill;
import dev.tasuki.protocol.policy.Quorum;
import dev.tasuki.runbook.definition.Phase;
import dev.tasuki.runbook.definition.PhaseName;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.input.ChangedInputs;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.attempts.Attempts;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ValueText;
import dev.tasuki.workflows.interpreter.gates.Gatekeeper;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.undo.Unwinder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Validates and carries out responders' commands for held steps. */
public final class HeldSteps {

  /** The allowed clock skew between the starter and Temporal. */
  private static final Duration CLOCKS = Duration.ofSeconds(5);

  private final Run run;
  private final Gatekeeper gates;
  private final Attempts attempts;
  private final HeldInputs heldInputs;
  private final Retries retries;
  private final DoneByHand byHand;
  private final Closing closing;
  private final ItemCommands items;
  private final CancellationQuestion cancellation;
  private final Acceptances acceptances;
  private final Unwinder unwinder;
  private final TimedCommands timed;

  public HeldSteps(Run run, Gatekeeper gates, Attempts attempts, Unwinder unwinder) {
    this.run = run;
    this.gates = gates;
    this.attempts = attempts;
    this.heldInputs = new HeldInputs(run);
    this.retries = new Retries(run, heldInputs, gates, attempts, unwinder);
    this.byHand = new DoneByHand(run, heldInputs, unwinder);
    this.acceptances = new Acceptances(run, retries);
    this.closing = new Closing(run);
    this.unwinder = unwinder;
    this.timed = new TimedCommands(run, unwinder.timed());
    this.items = new ItemCommands(run, attempts, retries);
    this.cancellation = new CancellationQuestion(run, attempts);
  }

  public CancellationQuestion cancellation() {
    return cancellation;
  }

  /** Validates a command, without side effects. */
  public void check(CommandRecord command) {
    run.clicks.checkRun(command.workflowId(), command.firstRunId());
    if (run.clicks.told(command.clickId(), command.person()).isPresent()) {
      return;
    }
    if (run.memory.outcome().isPresent()) {
      throw new RunbookException(
          RunbookError.NOT_HELD, Text.of("refused.over", run.memory.outcome().get().word()));
    }
    boolean abort = command.wayOn() == WayOn.ABORT;
    if (run.memory.leaves() && (!abort || command.undo())) {
      throw new RunbookException(RunbookError.NOT_HELD, Text.of("order.already-leaving"));
    }
    if (command.wayOn().isAboutTime()) {
      timed.check(command);
    } else if (cancellation.isAnsweredBy(command)) {
      cancellation.check(command);
      checkNoFields(command);
    } else if (skipsWaitingItem(command)) {
      items.checkWaiting(run.tree.node(command.step()));
      checkMayPassOver(command);
      checkNoFields(command);
    } else if (!(abort && command.step().isEmpty()) && !asksAgain(command)) {
      checkHeld(command);
    }
    if (!command.wayOn().retries() && command.reason().isBlank()) {
      throw new RunbookException(
          RunbookError.REASON_MISSING, Text.of("refused.why", command.wayOn().word()));
    }
    if (!command.proof().isEmpty() && command.wayOn() != WayOn.DONE) {
      throw new RunbookException(
          RunbookError.PROOF_MISSING, Text.of("order.proof-not-taken", command.wayOn().word()));
    }
    boolean undoing = run.memory.endsWithRollback();
    if (abort && command.undo() && undoing && !unknownAt(command.step())) {
      throw new RunbookException(RunbookError.NOT_HELD, Text.of("order.undo-running"));
    }
  }

  /** Whether the command reissues an open approval request, whose groups may no longer exist. */
  private boolean asksAgain(CommandRecord command) {
    return command.wayOn() == WayOn.RETRY
        && command.fields().isEmpty()
        && gates.asks(command.step(), command.revision())
        && !run.holds().containsKey(command.step());
  }

  private boolean unknownAt(String path) {
    return run.tree.find(path).map(n -> run.step(n).tries.unknown() && !n.aside()).orElse(false);
  }

  private void checkHeld(CommandRecord command) {
    StepMemory step = run.memory.steps().get(command.step());
    Optional<Hold> hold = step == null ? Optional.empty() : step.holds.current();
    if (hold.isEmpty()) {
      throw new RunbookException(
          RunbookError.NOT_HELD, Text.of("refused.held", command.step(), heldSteps()));
    }
    if (hold.get().revision() != command.revision()) {
      throw new RunbookException(
          RunbookError.NOT_HELD,
          Text.of("order.held-again", command.step(), hold.get().revision(), command.revision()));
    }
    // Temporal delivers the old side's commands again when it returns. They answer other holds.
    if (run.memory.losses.hasFailedOver()
        && command.at().plus(CLOCKS).isBefore(hold.get().since())) {
      throw new RunbookException(
          RunbookError.NOT_HELD, Text.of("failover.order-too-old", command.step()));
    }
    if (command.wayOn() == WayOn.UNDO && run.memory.endsWithoutRollback()) {
      throw new RunbookException(RunbookError.NOT_HELD, Text.of("order.ends-without-rollback"));
    }
    if (command.wayOn() == WayOn.CLOSE) {
      closing.check();
    } else if (command.wayOn() == WayOn.SKIP_ITEM || command.wayOn() == WayOn.RETRY_FAILED) {
      checkFailedItem(command);
    } else if (!hold.get().ways().contains(command.wayOn())) {
      throw new RunbookException(
          RunbookError.NOT_HELD,
          Text.of(
              "refused.way",
              command.step(),
              command.wayOn().word(),
              String.join(", ", hold.get().ways().stream().map(WayOn::word).toList())));
    }
    if (command.wayOn() == WayOn.PASS) {
      checkPass(command, run.step(run.tree.node(command.step())));
    }
    if (command.wayOn() == WayOn.ACCEPT) {
      acceptances.check(run.tree.node(command.step()), command);
    }
    boolean passesOver =
        command.wayOn() == WayOn.SKIP
            || command.wayOn() == WayOn.SKIP_ITEM
            || (command.wayOn() == WayOn.DONE && !hold.get().unknown());
    if (passesOver) {
      checkMayPassOver(command);
    }
    Node node = run.tree.node(command.step());
    switch (command.wayOn()) {
      case RETRY -> retries.check(node, hold.get(), command);
      case DONE -> byHand.check(node, hold.get(), command);
      case SKIP, UNDO, ABORT, PASS, ACCEPT, CLOSE, SKIP_ITEM, RETRY_FAILED, EXTEND, END_NOW ->
          checkNoFields(command);
    }
  }

  private boolean skipsWaitingItem(CommandRecord command) {
    return command.wayOn() == WayOn.SKIP_ITEM
        && command.revision() == 0
        && run.tree.find(command.step()).filter(Node::item).isPresent();
  }

  private void checkMayPassOver(CommandRecord command) {
    if (verifies(command.step())
        && !run.memory.gates().values().stream()
            .flatMap(gate -> gate.policy().stream())
            .allMatch(policy -> Quorum.mayDecide(policy, command.person()))) {
      throw new RunbookException(
          RunbookError.NOT_APPROVER, Text.of("order.verification-needs-approver", command.step()));
    }
  }

  private static void checkNoFields(CommandRecord command) {
    if (!command.fields().isEmpty()) {
      throw new RunbookException(
          RunbookError.PARAMETER_INVALID,
          Text.of("order.fields-not-taken", command.wayOn().word(), command.fields().keySet()));
    }
  }

  private void checkFailedItem(CommandRecord command) {
    Node node = run.tree.node(command.step());
    if (!(command.wayOn() == WayOn.SKIP_ITEM
        ? items.mayBeSkipped(node)
        : items.mayBeRetried(node))) {
      throw new RunbookException(
          RunbookError.NOT_HELD,
          Text.of("items.not-failed", command.step(), command.wayOn().word()));
    }
  }

  /** Validates a retry's overridden inputs against the action's contract, without side effects. */
  public void checkInputs(CommandRecord command) {
    Optional<Node> node = run.tree.find(command.step());
    boolean counted = run.clicks.told(command.clickId(), command.person()).isPresent();
    if (counted || command.wayOn() != WayOn.RETRY || command.fields().isEmpty()) {
      return;
    }
    if (node.isPresent() && node.get().step instanceof Step.Action) {
      List<Text> wrong =
          ChangedInputs.complaintsInRun(
              run.facts(node.get()), heldInputs.input(node.get()), command.fields());
      if (!wrong.isEmpty()) {
        throw new RunbookException(RunbookError.PARAMETER_INVALID, Text.join("\n- ", wrong));
      }
    }
  }

  /**
   * Checks that the user may exempt the step from the freeze. The handler checks again, against its
   * own configuration.
   */
  private void checkPass(CommandRecord command, StepMemory step) {
    List<String> approvers =
        step.time.standstill().flatMap(Standstill::frozen).map(Frozen::approvers).orElse(List.of());
    String name = command.person().name();
    if (!Quorum.inAny(command.person(), approvers)) {
      throw new RunbookException(
          RunbookError.NOT_APPROVER,
          Text.of("order.may-not-pass", name, String.join(", ", approvers)));
    }
    if (name.equals(run.start.body().accountable().name())) {
      throw new RunbookException(
          RunbookError.REQUESTER_EXCLUDED, Text.of("order.requester-may-not-pass", name));
    }
  }

  private boolean verifies(String path) {
    List<Step> verify = new ArrayList<>();
    for (Phase phase : run.runbook.definition().body()) {
      if (phase.name() == PhaseName.VERIFY) {
        verify.addAll(phase.steps());
      }
    }
    return run.tree
        .find(path)
        .filter(n ->
            run.tree.root().children.stream()
                .anyMatch(top -> n.inside(top) && verify.contains(top.step)))
        .isPresent();
  }

  private Text heldSteps() {
    return ValueText.paths(
            run.memory.steps(),
            step -> step.holds.current().isPresent(),
            Text.of("steps.none-held"))
        .cut(500);
  }

  public void carryOut(Signed<CommandRecord> order) {
    CommandRecord command = order.body();
    if (run.clicks.told(command.clickId(), command.person()).isPresent()) {
      return;
    }
    if (asksAgain(command)) {
      gates.askByCurrentPolicy(run.tree.node(command.step()), command.person());
      run.clicks.count(command.clickId(), command.person(), Text.of("order.asked-again"));
      return;
    }
    if (command.wayOn().isAboutTime()) {
      run.clicks.count(command.clickId(), command.person(), timed.carryOut(command));
      return;
    }
    boolean answersCancellation = cancellation.isAnsweredBy(command);
    if (answersCancellation && command.wayOn() == WayOn.RETRY) {
      Text goesOn = Text.of("cancel.goes-on", command.person().name());
      cancellation.close();
      run.note(goesOn);
      run.clicks.count(command.clickId(), command.person(), goesOn);
      return;
    }
    attempts.forgetFreeze(command.step());
    run.memory.losses.ruleOutLostAbort();
    // These two steer nothing at a freeze, and any other hold counts by itself.
    if (command.wayOn() != WayOn.PASS && command.wayOn() != WayOn.RETRY) {
      run.memory.responders.attend();
    }
    Text answer =
        switch (command.wayOn()) {
          case RETRY -> retries.carryOut(run.tree.node(command.step()), order);
          case SKIP -> skip(run.tree.node(command.step()), command);
          case DONE -> byHand.carryOut(run.tree.node(command.step()), command);
          case UNDO -> answersCancellation ? abort(command, true) : undo(command);
          case ABORT -> abort(command, command.undo());
          case CLOSE -> closing.carryOut(command);
          case SKIP_ITEM -> items.skip(run.tree.node(command.step()), command);
          case RETRY_FAILED -> items.retry(run.tree.node(command.step()));
          case ACCEPT -> acceptances.carryOut(run.tree.node(command.step()), command);
          case PASS -> pass(run.tree.node(command.step()), order);
          case EXTEND, END_NOW ->
              throw new IllegalStateException("This command is about no held step.");
        };
    if (List.of(WayOn.UNDO, WayOn.ABORT, WayOn.CLOSE).contains(command.wayOn())) {
      cancellation.close();
    }
    run.clicks.count(command.clickId(), command.person(), answer);
    remember(command);
  }

  private void remember(CommandRecord command) {
    run.memory.responders.list(
        new GivenAnswer(
            command.step(),
            command.revision(),
            command.wayOn().word(),
            command.person().name(),
            command.at(),
            ShortText.of(command.reason(), 300),
            new TreeMap<>(),
            true));
  }

  private Text pass(Node node, Signed<CommandRecord> order) {
    StepMemory step = run.step(node);
    step.holds.exempt(order);
    run.note(
        Text.of(
            "order.freeze-passed", order.body().person().name(), node.path, order.body().reason()));
    attempts.goOn(node);
    return Text.of("answer.freeze");
  }

  private Text skip(Node node, CommandRecord command) {
    StepMemory step = run.step(node);
    String said = command.person().name() + ": " + command.reason();
    if (step.tries.unknown()) {
      step.tries.ruleOut(step.calls.total() == 1);
      run.ends.stopped(node, Text.of("order.did-not-happen", said));
      return Text.of("answer.not");
    }
    if (step.holds.current().filter(it -> it.kind() == Hold.Kind.CHANGED_MEANWHILE).isPresent()) {
      unwinder.keep(node);
    }
    step.holds.skip(command.person().name());
    run.over(node, StepState.SKIPPED, Text.of("order.skipped", said));
    return Text.of("answer.skipped");
  }

  /** Rolls the run back, once unknown outcomes are resolved and parallel steps have finished. */
  private Text undo(CommandRecord command) {
    Text message = Text.of("run.undone", command.person().name(), command.reason());
    if (!run.memory.isEnding() && run.memory.follows(RuleChange.RESULT_COMES_FROM_THE_CHANGES)) {
      run.memory.reportOnceUndone(message);
      message = Text.of("result.rollback-ordered", command.person().name(), command.reason());
    }
    run.end(RunState.FAILED, message, true);
    return rollbackAnswer("answer.undone");
  }

  private Text abort(CommandRecord command, boolean undo) {
    Text message = Text.of("run.aborted", command.person().name(), command.reason());

    run.stop(RunState.ABORTED, message, undo);
    run.tree
        .find(command.step())
        .filter(n -> run.step(n).tries.unknown() && !n.aside() && !n.root())
        .ifPresent(n -> run.ends.stopped(n, Text.of("order.assumed-happened")));
    return undo ? rollbackAnswer("answer.undo") : Text.of("answer.left");
  }

  private Text rollbackAnswer(String ifComplete) {
    long staying = run.changes.all().stream().filter(it -> it.undo() == UndoState.NONE).count();
    return staying == 0 ? Text.of(ifComplete) : Text.of("result.will-remain", staying);
  }

  /** The held steps that are wanted, in the order of their paths. */
  public List<HeldStep> shown(Predicate<Node> wanted) {
    List<Node> nodes = run.holds().keySet().stream().map(run.tree::node).filter(wanted).toList();
    Set<Node> latest = nodes.isEmpty() ? Collections.emptySet() : offeringRetryOfAll();
    HoldOffers offers = new HoldOffers(run, attempts, heldInputs, closing, items);
    return nodes.stream()
        .map(it -> offers.of(it, run.step(it).holds.current().orElseThrow(), latest.contains(it)))
        .toList();
  }

  /** As {@link ItemCommands#offeringRetryOfAll}. */
  public Set<Node> offeringRetryOfAll() {
    return items.offeringRetryOfAll();
  }
}
