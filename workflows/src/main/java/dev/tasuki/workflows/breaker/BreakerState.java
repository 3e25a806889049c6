package dev.tasuki.workflows.breaker;

import dev.tasuki.runs.breaker.Breaker;
import dev.tasuki.runs.breaker.StormBoard;
import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;
import java.util.List;

/**
 * What the breakers of a target carry on when their history becomes long.
 *
 * @param untold breakers that users are still to be told of
 * @param closed what was said to the last clicks
 */
public record BreakerState(StormBoard board, List<Breaker> untold, List<Closed> closed) {
  public BreakerState {
    untold = List.copyOf(untold);
    closed = List.copyOf(closed);
  }

  /** Of a target where nothing has been started. */
  public static BreakerState first(String target) {
    return new BreakerState(StormBoard.empty(target), List.of(), List.of());
  }

  /** An order that was carried out. */
  public record Closed(String clickId, String person, String message, @Beside Text messageText) {
    public Closed {
      messageText = Text.beside(message, messageText);
    }
  }
}
