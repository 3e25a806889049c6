package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.CallKind;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.interpreter.state.PendingCalls.Pending;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Collects the orders issued for the current event, and tracks pending calls, timers and child
 * runs.
 */
public class Outbox {
  static final int SUMMARY_CHARACTERS = 120;

  public final RunMemory memory;
  public final List<RunOrder> orders = new ArrayList<>();
  public Instant now;

  Outbox(RunMemory memory, Instant now) {
    this.memory = memory;
    this.now = now;
  }

  public String call(
      String path,
      Purpose purpose,
      String subject,
      String activity,
      CallKind kind,
      Object input,
      Timeouts timeouts,
      String summary) {
    String id = memory.pending.add(new Pending(path, purpose, subject, Optional.empty(), ""));
    orders.add(
        new RunOrder.Call(
            id,
            activity,
            kind,
            input,
            timeouts.attempt(),
            timeouts.heartbeat(),
            timeouts.total(),
            cut(summary, SUMMARY_CHARACTERS)));
    return id;
  }

  public String call(String path, ServiceCall call, String subject, Object input, String summary) {
    Timeouts timeouts = new Timeouts(call.attempt, Duration.ZERO, call.total);
    return call(path, call.purpose, subject, call.activity, call.kind, input, timeouts, summary);
  }

  /** Workflow ids of the children that are under way. */
  public List<String> children() {
    return memory.pending.stream()
        .filter(it -> it.purpose() == Purpose.CHILD)
        .map(Pending::subject)
        .toList();
  }

  public void dropTimers(Purpose purpose, Predicate<Pending> which) {
    memory.pending.ids(it -> it.purpose() == purpose && which.test(it)).forEach(this::dropTimer);
  }

  public String timer(String path, Purpose purpose, Duration duration, String summary) {
    return timer(path, purpose, "", duration, summary);
  }

  public String timer(
      String path, Purpose purpose, String subject, Duration duration, String summary) {
    String said = cut(summary, SUMMARY_CHARACTERS);
    Optional<Instant> due = Optional.of(now.plus(duration));
    String id = memory.pending.add(new Pending(path, purpose, subject, due, said));
    orders.add(startTimer(id, duration, said));
    return id;
  }

  private static RunOrder startTimer(String id, Duration duration, String summary) {
    boolean past = duration.compareTo(Duration.ofMillis(1)) < 0;
    return new RunOrder.StartTimer(id, past ? Duration.ofMillis(1) : duration, summary);
  }

  /** Restarts pending timers with their remaining time, since continue-as-new discards them. */
  public void startTimersAgain() {
    for (var entry : memory.pending.byId().entrySet()) {
      Pending timer = entry.getValue();
      Optional<Duration> left = timer.due().map(due -> Duration.between(now, due));
      left.ifPresent(it -> orders.add(startTimer(entry.getKey(), it, timer.summary())));
    }
  }

  public void dropTimer(String id) {
    memory.pending.remove(id).ifPresent(_ -> orders.add(new RunOrder.CancelTimer(id)));
  }

  /** Cancels a call and ignores its result. Never use it for a call that may make a change. */
  public void dropCall(String id) {
    memory.pending.remove(id).ifPresent(_ -> orders.add(new RunOrder.CancelCall(id)));
  }

  public String child(
      String path,
      StartRecord start,
      PinnedRunbook runbook,
      boolean await,
      String summary,
      Alterations alteredParameters,
      Optional<Text> doubt) {
    String id =
        memory.pending.add(
            new Pending(path, Purpose.CHILD, start.workflowId(), Optional.empty(), ""));
    orders.add(
        new RunOrder.StartChild(
            id, start, runbook, await, cut(summary, SUMMARY_CHARACTERS), alteredParameters, doubt));
    return id;
  }

  /** The timeouts of a call; see {@link RunOrder.Call}. */
  public record Timeouts(Duration attempt, Duration heartbeat, Duration total) {
    public static final Timeouts LOOK =
        new Timeouts(Duration.ofMinutes(1), Duration.ZERO, Duration.ofMinutes(5));
  }

  /** Do not use {@code ShortText} here: text cut this way is in digests that replay must match. */
  public static String cut(String text, int characters) {
    String line = text.replace('\n', ' ').replace('\r', ' ').strip();
    return line.length() <= characters ? line : line.substring(0, characters - 1) + "…";
  }

  public static Text cut(Text text, int characters) {
    return text.oneLine().cut(characters);
  }
}
