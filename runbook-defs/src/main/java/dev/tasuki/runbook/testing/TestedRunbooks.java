package dev.tasuki.runbook.testing;

import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;

/** The runbooks that tests may name. */
public interface TestedRunbooks {
  /** A runbook without errors, with all that it runs. */
  Optional<PinnedRunbook> find(String id);

  /** The same with the settings that hold for this target. */
  default Optional<PinnedRunbook> find(String id, Target target) {
    return find(id);
  }

  /** Why {@link #find} does not find a runbook that is there. */
  default Optional<Text> whyLeftOut(String id) {
    return Optional.empty();
  }

  /** All that {@link #find} finds. */
  List<String> ids();
}
