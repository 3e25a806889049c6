package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.handler.Attempt;

/**
 * A handler whose attempts can leave something at the target. While it has noted a {@code LeftOpen}
 * that it can stop, a cancellation ends its waits at once. Any other wait of a shipped change goes
 * on, so that no undo begins while the target still works on the last request.
 */
public interface CleaningHandler<I extends Record> {
  /**
   * Closes, stops or removes what the attempt's progress names, and returns once the target
   * confirms that. It can be repeated, also by another worker. It passes no fence and needs no
   * approval, so it must touch only what its step has begun.
   */
  void cleanUp(I input, Attempt attempt);
}
