package dev.tasuki.workflows.interpreter.views;

import dev.tasuki.protocol.pause.Standstill;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.runs.view.parts.OpenItems;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.LeftOpenWarnings;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ValueText;
import dev.tasuki.workflows.interpreter.state.FormMemory;
import dev.tasuki.workflows.interpreter.state.GateMemory;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import dev.tasuki.workflows.interpreter.state.TimedMemory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Says which state a run is in, what is wrong, and what it does now. */
record RunHeadline(Run run) {
  private static final Comparator<Node> UNDOING_FIRST =
      Comparator.comparing((Node node) -> !node.unwinding())
          .thenComparingInt(Node::order)
          .thenComparing(node -> node.path);

  RunState state() {
    RunMemory memory = run.memory;
    if (memory.outcome().isPresent()) {
      return memory.outcome().get();
    }
    if (memory.pause.cancelledSince().isPresent()) {
      return RunState.HELD;
    }
    if (run.paused()) {
      return RunState.PAUSED;
    }
    if (!run.holds().isEmpty() && (!memory.isEnding() || settledButHeld())) {
      return RunState.HELD;
    }
    if (stopped().isPresent()) {
      return RunState.PAUSED;
    }
    if (memory.isEnding() && !waitsOnlyForTime()) {
      return memory.ending().get().undo() ? RunState.UNDOING : RunState.RUNNING;
    }
    boolean asks =
        memory.gates().values().stream().anyMatch(GateMemory::isOpen)
            || memory.forms().values().stream().anyMatch(f -> f.state == FormMemory.State.OPEN);
    boolean waits = !memory.pending.works() && !memory.pending.byId().isEmpty();
    return asks || waits ? RunState.WAITING : RunState.RUNNING;
  }

  /** Returns a step that a pause blocks. */
  private Optional<StepMemory> stopped() {
    return run.memory.steps().values().stream()
        .filter(step -> step.phase() instanceof StepPhase.Switched)
        .filter(step ->
            step.time.standstill().filter(by -> by.kind() == Standstill.Kind.PAUSE).isPresent())
        .findFirst();
  }

  private Text paused() {
    Text why =
        run.memory
            .pause
            .signed()
            .map(Pause::withWayOn)
            .or(() -> stopped().map(StepMemory::detail))
            .orElse(Text.EMPTY);
    boolean undo = run.memory.endsWithRollback();
    return Text.of("paused.now", undo ? Text.of("pause.undo-follows", why) : why);
  }

  /** Whether a run that is ending has nothing in progress, and so waits for a responder. */
  private boolean settledButHeld() {
    return run.memory.pending.stream().allMatch(it -> it.purpose() == Purpose.TIME_LIMIT);
  }

  private boolean waitsOnlyForTime() {
    return run.memory.timed().filter(TimedMemory::onlyWaits).isPresent();
  }

  Text wrong(OpenItems open) {
    List<Text> wrong = new ArrayList<>();
    new LeftOpenWarnings(run).line().ifPresent(wrong::add);
    run.start.body().alert().map(AlertOrigin::inWords).map(Text::literal).ifPresent(wrong::add);
    run.alertOver().ifPresent(wrong::add);
    open.held().forEach(hold -> wrong.add(Text.join(": ", hold.path(), hold.whyText())));
    if (run.memory.isEnding() && !run.memory.ending().get().outcome().good()) {
      wrong.add(
          run.memory
              .onceUndone()
              .filter(run.memory.message()::equals)
              .orElse(run.memory.ending().get().messageText()));
    }
    return Run.cut(Text.join(" · ", wrong), 1000);
  }

  Text now(OpenItems open, RunState state) {
    if (run.memory.outcome().isPresent()) {
      return Text.of("now.ended", run.memory.outcome().get().word(), run.memory.message());
    }
    if (state == RunState.HELD && open.held().isEmpty()) {
      return Text.of("now.held-elsewhere", run.holds().size());
    }
    if (state == RunState.HELD) {
      HeldStep first = open.held().getFirst();
      return Text.of("now.held", first.path(), String.join(", ", first.wayWords()));
    }
    if (state == RunState.PAUSED) {
      return paused();
    }
    if (open.timed().isPresent() && waitsOnlyForTime()) {
      return Text.of("timed.now", open.timed().get().until());
    }
    if (!open.approvals().isEmpty()) {
      OpenApproval first = open.approvals().getFirst();
      Text who = ValueText.approvers(first.missing());
      return first.approved().isEmpty()
          ? Text.of("now.awaits-approval", who, first.askInOneLine(), first.expires())
          : Text.of(
              "now.awaits-more-approvals",
              first.given(),
              first.approvals().size(),
              who,
              first.askInOneLine(),
              first.expires());
    }
    if (!open.forms().isEmpty()) {
      OpenForm first = open.forms().getFirst();
      return Text.of("form.waiting", ValueText.anyOf(first.who()), first.promptText());
    }
    Optional<Text> locked =
        run.memory.steps().values().stream()
            .filter(step -> step.phase() instanceof StepPhase.Locking)
            .map(StepMemory::detail)
            .findFirst();
    if (locked.isPresent() && state == RunState.WAITING) {
      return locked.get();
    }
    if (active().isEmpty() && !run.memory.leftOpen.items().isEmpty()) {
      return Text.of("left-open.cleaning");
    }
    return active()
        .map(node -> Text.of(node.unwinding() ? "now.undoes" : "now.runs", doing(node)))
        .orElse(Text.of("now.about-to-begin"));
  }

  private Text doing(Node node) {
    StepMemory step = run.step(node);
    String label = run.templates.label(node);
    Text doing =
        step.calls.total() > 1
            ? Text.of("attempt.numbered", label, step.calls.total())
            : Text.literal(label);
    return step.detail().isEmpty() ? doing : Text.join(" · ", doing, step.detail());
  }

  /** The first step with pending work. Steps that are unwinding come first. */
  Optional<Node> active() {
    return run.memory.pending.stream()
        .filter(p -> p.purpose() != Purpose.GROUP_LATE)
        .flatMap(p -> run.tree.find(p.path()).stream())
        .filter(n -> !n.root())
        .min(UNDOING_FIRST);
  }
}
