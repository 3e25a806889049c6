package dev.tasuki.activities.kubernetes.object;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.PreparingHandler;
import java.util.function.Supplier;

/** Changes objects on the condition that they are as they were read; prepares anew if not. */
public interface ObjectHandler<I extends Record, O> extends PreparingHandler<I, O> {
  @Override
  default <T> T readAgain(Attempt attempt, Supplier<T> readAndSend) {
    return Conflicts.readAgain(attempt, readAndSend);
  }
}
