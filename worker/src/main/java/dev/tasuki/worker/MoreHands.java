package dev.tasuki.worker;

import dev.tasuki.activity.ActionHandler;
import dev.tasuki.activity.Hand;
import java.util.List;

/** The handlers of a team's own actions, which a worker has beside the shipped ones. */
public record MoreHands(List<? extends Hand<?, ?>> hands) {
  public MoreHands {
    hands = List.copyOf(hands);
  }

  List<ActionHandler<?, ?>> handlers() {
    return hands.stream().<ActionHandler<?, ?>>map(ActionHandler.class::cast).toList();
  }
}
