package dev.tasuki.bench;

import dev.tasuki.runs.view.RunState;
import java.util.List;

/**
 * The hand-written workflow as users see it.
 *
 * @param question empty unless it waits
 * @param steps a line each
 */
record HandWrittenView(RunState state, String question, List<String> steps) {
  HandWrittenView {
    steps = List.copyOf(steps);
  }
}
