package dev.tasuki.activities.git;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import org.eclipse.jgit.lib.ObjectId;

/** What the files of a branch would be after a revert, an edit or a merge. */
public sealed interface NewTree {
  /** The new tree was built. */
  record Made(ObjectId tree) implements NewTree {}

  /** The change must be made manually; the text names the file and line. */
  record Stuck(Text why) implements NewTree {}

  /** Throws {@code TARGET_INVALID} if it is stuck. */
  default ObjectId orRefuse() {
    return switch (this) {
      case Made made -> made.tree();
      case Stuck stuck -> throw new RunbookException(RunbookError.TARGET_INVALID, stuck.why());
    };
  }
}
