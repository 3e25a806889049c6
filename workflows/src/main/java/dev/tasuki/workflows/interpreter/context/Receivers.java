package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.state.PendingCalls;
import dev.tasuki.workflows.interpreter.state.Purpose;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Routes the result of a call, timer or child run to its callback. Each {@link Purpose} has one,
 * which the entry class of its package registers in its constructor.
 */
public final class Receivers {
  private final PendingCalls pending;
  private final StepTree tree;
  private final Map<Purpose, Receiver> receivers = new EnumMap<>(Purpose.class);

  Receivers(PendingCalls pending, StepTree tree) {
    this.pending = pending;
    this.tree = tree;
  }

  /**
   * A call, timer or child run that has completed.
   *
   * @param subject further context, such as a step under the gate or the key of a lock
   */
  public record Returned(String id, Node node, String subject) {}

  private record Receiver(
      BiConsumer<Returned, Object> answered, BiConsumer<Returned, CallFailure> failed) {}

  public <T> void call(
      Purpose purpose,
      Class<T> answer,
      BiConsumer<Node, T> answered,
      BiConsumer<Node, CallFailure> failed) {
    callAbout(
        purpose,
        answer,
        (call, value) -> answered.accept(call.node(), value),
        (call, failure) -> failed.accept(call.node(), failure));
  }

  public <T> void callAbout(
      Purpose purpose,
      Class<T> answer,
      BiConsumer<Returned, T> answered,
      BiConsumer<Returned, CallFailure> failed) {
    Receiver receiver =
        new Receiver((call, value) -> answered.accept(call, answer.cast(value)), failed);
    if (receivers.put(purpose, receiver) != null) {
      throw new IllegalStateException(purpose + " has two receivers");
    }
  }

  public void timer(Purpose purpose, Consumer<Node> fired) {
    timerAbout(purpose, timer -> fired.accept(timer.node()));
  }

  public void timerAbout(Purpose purpose, Consumer<Returned> fired) {
    callAbout(
        purpose,
        Event.TimerFired.class,
        (timer, _) -> fired.accept(timer),
        (timer, _) -> {
          throw new IllegalStateException(timer.id() + " is a timer and failed");
        });
  }

  public void checkComplete() {
    for (Purpose purpose : Purpose.values()) {
      var _ = receiver(purpose);
    }
  }

  /** For a timer or a child run, the answer is the event itself. */
  public void answered(String id, Object answer) {
    take(id, (receiver, call) -> receiver.answered().accept(call, answer));
  }

  public void failed(String id, CallFailure failure) {
    take(id, (receiver, call) -> receiver.failed().accept(call, failure));
  }

  /** Delivers a result to its receiver, unless the pending entry was dropped in the meantime. */
  private void take(String id, BiConsumer<Receiver, Returned> deliver) {
    pending
        .remove(id)
        .ifPresent(it ->
            deliver.accept(
                receiver(it.purpose()), new Returned(id, tree.node(it.path()), it.subject())));
  }

  private Receiver receiver(Purpose purpose) {
    return Optional.ofNullable(receivers.get(purpose))
        .orElseThrow(() -> new IllegalStateException(purpose + " has no receiver"));
  }
}
