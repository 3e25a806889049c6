package dev.tasuki.workflows.breaker;

import dev.tasuki.runs.breaker.Breaker;
import dev.tasuki.runs.breaker.StormBoard;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.util.List;

/**
 * The state that a target's breaker workflow carries across continue-as-new.
 *
 * @param untold breakers that are not yet announced
 * @param closed the replies to the latest close orders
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
  public record Closed(String clickId, String person, @WithEnglish("message") Text messageText) {}
}
