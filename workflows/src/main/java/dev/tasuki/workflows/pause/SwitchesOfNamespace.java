package dev.tasuki.workflows.pause;

import static dev.tasuki.workflows.handler.InWorkflow.allowed;
import static dev.tasuki.workflows.handler.InWorkflow.now;

import dev.tasuki.incidents.model.RestrictedIds;
import dev.tasuki.protocol.pause.SwitchWait;
import dev.tasuki.runs.pause.Failover;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.pause.Switchboard;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.FreezeRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.handler.InWorkflow;
import dev.tasuki.workflows.pause.SwitchesState.Told;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkflowImplementationOptions;
import io.temporal.workflow.Async;
import io.temporal.workflow.ContinueAsNewOptions;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Keeps the switches for ever; its history is begun anew when Temporal suggests it. */
public final class SwitchesOfNamespace implements SwitchesWorkflow {
  private static final int CLICKS = 200;
  private static final int AT_ONCE = 50;

  private final Verifier verifier;
  private final Locale language;
  private final boolean lost;
  private Switchboard board;
  private final List<RunReference> waiting;
  private int liftedAt;
  private final List<Told> told;

  /** Commands for individual runs that have not been delivered yet. */
  private final Deque<Signed<SwitchRecord>> forRuns = new ArrayDeque<>();

  private boolean tell;

  private SwitchesOfNamespace(SwitchesState state, Verifier verifier, Locale language) {
    this.verifier = verifier;
    this.language = language;
    lost = state.lost();
    board =
        state
            .board()
            .orElseGet(() -> lost ? Switchboard.afterLoss(now()) : Switchboard.empty(now()));
    waiting = new ArrayList<>(state.waiting());
    liftedAt = state.liftedAt();
    told = new ArrayList<>(state.told());
  }

  /** Makes a worker keep the switches. */
  public static void register(Worker worker, Verifier verifier, Locale language) {
    worker.registerWorkflowImplementationFactory(
        SwitchesWorkflow.class,
        arguments ->
            new SwitchesOfNamespace(arguments.get(0, SwitchesState.class), verifier, language),
        WorkflowImplementationOptions.getDefaultInstance());
  }

  @Override
  public void run(SwitchesState sameState) {
    while (true) {
      show();
      Workflow.await(() -> !forRuns.isEmpty() || tell || full());
      while (!forRuns.isEmpty()) {
        Signed<SwitchRecord> order = forRuns.removeFirst();
        InWorkflow.tell(order.body().name(), SWITCHED, order);
      }
      if (tell) {
        tell = false;
        tellAll();
      }
      if (full() && forRuns.isEmpty() && !tell) {
        Workflow.continueAsNew(
            ContinueAsNewOptions.newBuilder().build(),
            new SwitchesState(lost, Optional.of(board), waiting, liftedAt, told));
      }
    }
  }

  private static boolean full() {
    return Workflow.getInfo().isContinueAsNewSuggested() && Workflow.isEveryHandlerFinished();
  }

  /**
   * Signals all waiting runs. The signal is only a hint: a run that another switch still stops asks
   * again.
   */
  private void tellAll() {
    List<RunReference> all = List.copyOf(waiting);
    waiting.clear();
    for (int i = 0; i < all.size(); i += AT_ONCE) {
      List<Promise<Void>> some =
          all.subList(i, Math.min(all.size(), i + AT_ONCE)).stream()
              .map(run -> Async.procedure(() -> InWorkflow.tell(run.workflowId(), LIFTED)))
              .toList();
      Promise.allOf(some).get();
    }
  }

  private void show() {
    List<String> lines = new ArrayList<>();
    board.paused().stream()
        .filter(pause -> !RestrictedIds.areIn(pause.name()))
        .forEach(pause -> lines.add("- " + pause.inWords().in(language)));
    board.freezes().stream()
        .map(Signed::body)
        .forEach(one ->
            lines.add(
                Text.of("temporal-ui.pause.freeze", one.name(), one.person().name(), one.reason())
                    .in(language)));
    Workflow.setCurrentDetails(
        lines.isEmpty()
            ? Text.of("temporal-ui.pause.nothing").in(language)
            : String.join("\n", lines));
  }

  @Override
  public void checkTurn(Signed<SwitchRecord> signed) {
    allowed(() -> {
      SwitchRecord order = verifier.verify(signed);
      if (told(order.clickId(), order.person()).isEmpty()) {
        board.check(order);
      }
    });
  }

  @Override
  public Answer turn(Signed<SwitchRecord> signed) {
    SwitchRecord order = signed.body();
    Optional<Text> before = told(order.clickId(), order.person());
    if (before.isPresent()) {
      return new Answer(false, before.get());
    }
    // Another order may have counted since the validator looked.
    allowed(() -> board.check(order));
    board = board.with(signed);
    Optional<Pause> still = board.pause(order.scope(), order.name());
    if (still.isEmpty()) {
      liftedAt = board.revision();
      tell = true;
    }
    if (order.scope() == SwitchScope.RUN) {
      forRuns.add(signed);
    }
    Text message = message(order, still.isPresent());
    return counted(order.clickId(), order.person(), message);
  }

  private Optional<Text> told(String click, Person person) {
    return told.stream().filter(one -> one.to(click, person)).map(Told::messageText).findFirst();
  }

  private Answer counted(String click, Person person, Text message) {
    told.add(new Told(click, person.name(), message));
    if (told.size() > CLICKS) {
      told.removeFirst();
    }
    show();
    return new Answer(true, message);
  }

  @Override
  public void checkFreeze(Signed<FreezeRecord> signed) {
    allowed(() -> {
      FreezeRecord order = verifier.verify(signed);
      if (told(order.clickId(), order.person()).isEmpty()) {
        board.check(order, now());
      }
    });
  }

  @Override
  public Answer freeze(Signed<FreezeRecord> signed) {
    FreezeRecord order = signed.body();
    Optional<Text> before = told(order.clickId(), order.person());
    if (before.isPresent()) {
      return new Answer(false, before.get());
    }
    allowed(() -> board.check(order, now()));
    board = board.withFreeze(signed, now());
    if (!order.declared()) {
      liftedAt = board.revision();
      tell = true;
    }
    return counted(
        order.clickId(),
        order.person(),
        order.declared()
            ? Text.of("freeze.now-declared", order.name())
            : Text.of("freeze.now-lifted", order.name()));
  }

  private static Text message(SwitchRecord order, boolean still) {
    if (order.scope() == SwitchScope.EVERYTHING && !order.name().isEmpty()) {
      return Text.of("failover.confirmed");
    }
    Text what =
        switch (order.scope()) {
          case EVERYTHING -> Text.of("pause.everything");
          case RUN -> Text.of("run.named", order.name());
          case TARGET -> Text.of("target.named", order.name());
        };
    if (order.paused()) {
      return Text.of("pause.now-paused", what);
    }
    return still ? Text.of("pause.first-of-two") : Text.of("pause.resumed", what);
  }

  @Override
  public Answer restored(Restore restore) {
    board = board.recovered(restore.beyond(), restore.incomplete(), now());
    show();
    return new Answer(true, Text.EMPTY);
  }

  @Override
  public Answer failedOver(Failover failover) {
    board = board.failedOver(failover, now());
    // The end of the fencing lets runs go on, if a member has confirmed already.
    liftedAt = board.revision();
    tell = true;
    show();
    return new Answer(true, Text.EMPTY);
  }

  @Override
  public void await(SwitchWait wait) {
    if (!waiting.contains(wait.run())) {
      waiting.add(wait.run());
    }
    if (liftedAt > wait.revision()) {
      tell = true;
    }
  }

  @Override
  public Switchboard board() {
    return board;
  }
}
