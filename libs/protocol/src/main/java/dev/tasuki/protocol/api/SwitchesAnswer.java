package dev.tasuki.protocol.api;

import dev.tasuki.runs.pause.Pause;
import java.util.List;

/**
 * {@code GET /api/v1/switches}.
 *
 * @param freezes of {@code tasuki.yml}, and those that were declared
 * @param lost whether everything is paused since the record of them was lost in Temporal
 */
public record SwitchesAnswer(boolean lost, List<Pause> paused, List<FreezeView> freezes) {
  public SwitchesAnswer {
    freezes = List.copyOf(freezes);
    paused = List.copyOf(paused);
  }
}
