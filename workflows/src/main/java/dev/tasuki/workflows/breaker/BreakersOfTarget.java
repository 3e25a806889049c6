package dev.tasuki.workflows.breaker;

import static dev.tasuki.workflows.handler.InWorkflow.allowed;
import static dev.tasuki.workflows.handler.InWorkflow.now;
import static dev.tasuki.workflows.handler.InWorkflow.refusal;

import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.breaker.BreakerNotice;
import dev.tasuki.protocol.breaker.BreakerTold;
import dev.tasuki.runs.breaker.Breaker;
import dev.tasuki.runs.breaker.StormAsk;
import dev.tasuki.runs.breaker.StormAsks;
import dev.tasuki.runs.breaker.StormBoard;
import dev.tasuki.runs.breaker.StormBoard.Ruled;
import dev.tasuki.runs.breaker.StormRulings;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.BreakerRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.breaker.BreakerState.Closed;
import io.temporal.activity.ActivityOptions;
import io.temporal.failure.ActivityFailure;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkflowImplementationOptions;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Admits or suppresses alerts in order of arrival, and notifies users of those that it suppresses.
 */
public final class BreakersOfTarget implements BreakerWorkflow {
  /**
   * The number of events after which the workflow continues as new, even if the server has not
   * suggested it.
   */
  private static final long LONGEST_HISTORY = 4_000;

  private static final int CLICKS = 50;

  /** How long a workflow with an empty board stays open, in case another request follows. */
  private static final Duration IDLE = Duration.ofMinutes(1);

  private static final ActivityOptions TELLING =
      ActivityOptions.newBuilder()
          .setStartToCloseTimeout(Duration.ofSeconds(30))
          .setScheduleToCloseTimeout(Duration.ofHours(1))
          .setSummary("announces a breaker")
          .build();

  private final Verifier verifier;
  private final Locale language;
  private final Deque<Breaker> untold;
  private final List<Closed> closed;
  private StormBoard board;

  private BreakersOfTarget(BreakerState state, Verifier verifier, Locale language) {
    this.verifier = verifier;
    this.language = language;
    board = state.board();
    untold = new ArrayDeque<>(state.untold());
    closed = new ArrayList<>(state.closed());
  }

  /** Makes a worker keep breakers. */
  public static void register(Worker worker, Verifier verifier, Locale language) {
    worker.registerWorkflowImplementationFactory(
        BreakerWorkflow.class,
        arguments -> new BreakersOfTarget(arguments.get(0, BreakerState.class), verifier, language),
        WorkflowImplementationOptions.getDefaultInstance());
  }

  /** Ignores cancellation, which would lose the record of the runs that alerts have started. */
  @Override
  public void run(BreakerState sameState) {
    Workflow.newDetachedCancellationScope(this::serve).run();
  }

  private void serve() {
    while (true) {
      board = board.at(now());
      show();
      if (!untold.isEmpty()) {
        tell(untold.removeFirst());
      } else if (full()) {
        Workflow.continueAsNew(new BreakerState(board, List.of(), closed));
      } else if (!rest() && board.at(now()).isEmpty() && Workflow.isEveryHandlerFinished()) {
        return;
      }
    }
  }

  /** Waits for work. Returns false if the board's next expiry, or the idle timeout, came first. */
  private boolean rest() {
    Instant wake = board.next().orElseGet(() -> now().plus(IDLE));
    Duration left = Duration.between(now(), wake);
    return Workflow.await(
        left.isPositive() ? left : Duration.ofMillis(1),
        () ->
            !untold.isEmpty()
                || full()
                || board.next().filter(next -> next.isBefore(wake)).isPresent());
  }

  private static boolean full() {
    return (Workflow.getInfo().isContinueAsNewSuggested()
            || Workflow.getInfo().getHistoryLength() > LONGEST_HISTORY)
        && Workflow.isEveryHandlerFinished();
  }

  private void tell(Breaker breaker) {
    try {
      var _ =
          Workflow.newUntypedActivityStub(TELLING)
              .execute(
                  ActivityNames.BREAKER,
                  BreakerTold.class,
                  new BreakerNotice(
                      Workflow.getInfo().getWorkflowId(),
                      Workflow.getInfo().getFirstExecutionRunId(),
                      breaker));
    } catch (ActivityFailure e) {
      Workflow.getLogger(BreakersOfTarget.class)
          .warn("The chat message could not be sent: {} ({})", breaker.inWords(), e.getMessage());
    }
  }

  private void show() {
    List<String> lines = new ArrayList<>();
    board.breakers().forEach(b -> lines.add("- " + b.inWords().in(language)));
    board
        .starts()
        .forEach(start ->
            lines.add(
                Text.of("temporal-ui.breaker.started", start.run(), start.at()).in(language)));
    Workflow.setCurrentDetails(
        lines.isEmpty()
            ? Text.of("temporal-ui.breaker.nothing").in(language)
            : String.join("\n", lines));
  }

  @Override
  public void checkAsk(StormAsks asks) {
    if (!asks.target().equals(board.target()) || asks.asks().size() > MOST_ASKS) {
      throw refusal(
          RunbookError.USAGE_WRONG,
          Text.of("breaker.invalid-request", asks.asks().size(), asks.target(), board.target()));
    }
  }

  @Override
  public StormRulings ask(StormAsks asks) {
    List<String> admitted = new ArrayList<>();
    TreeMap<String, Breaker> holding = new TreeMap<>();
    TreeMap<String, Breaker> tell = new TreeMap<>();
    for (StormAsk ask : asks.asks()) {
      Ruled ruled = board.rule(ask, now());
      board = ruled.board();
      ruled.tell().ifPresent(breaker -> tell.put(ask.runbook(), breaker));
      if (ruled.admitted()) {
        admitted.add(ask.run());
      } else {
        board.breaker(ask.runbook()).ifPresent(breaker -> holding.put(ask.runbook(), breaker));
        // What users read counts all that came at once.
        tell.computeIfPresent(
            ask.runbook(), (_, told) -> board.breaker(ask.runbook()).orElse(told));
      }
    }
    if (asks.announce()) {
      untold.addAll(tell.values());
    }
    show();
    return new StormRulings(admitted, List.copyOf(holding.values()));
  }

  @Override
  public void checkClose(Signed<BreakerRecord> signed) {
    allowed(() -> {
      BreakerRecord order = verifier.verify(signed);
      if (said(order).isEmpty()) {
        board.check(order, now());
      }
    });
  }

  @Override
  public Answer close(Signed<BreakerRecord> signed) {
    BreakerRecord order = signed.body();
    Optional<Text> before = said(order);
    if (before.isPresent()) {
      return new Answer(false, before.get());
    }
    // Another order may have counted since the validator looked.
    allowed(() -> board.check(order, now()));
    board = board.closed(order.runbook());
    untold.removeIf(breaker -> breaker.runbook().equals(order.runbook()));
    Text message = Text.of("breaker.closed", order.runbook(), order.target());
    closed.add(new Closed(order.clickId(), order.person().name(), message));
    if (closed.size() > CLICKS) {
      closed.removeFirst();
    }
    show();
    return new Answer(true, message);
  }

  private Optional<Text> said(BreakerRecord order) {
    return closed.stream()
        .filter(one ->
            one.clickId().equals(order.clickId()) && one.person().equals(order.person().name()))
        .map(Closed::messageText)
        .findFirst();
  }

  @Override
  public StormBoard board() {
    return board;
  }
}
