package dev.tasuki.activities.gitops;

import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/**
 * The result of tracing a fault to a repository.
 *
 * @param origin the responsible commit and its change; empty if there is none
 * @param note further information or instructions for the responder
 * @param sync the sync that deployed the commit
 */
record GitFinding(
    Way way, Text origin, Text note, TraceFault.GitFix fix, Optional<FaultySync> sync) {
  /** Whether Git offers a fix, already contains one, or neither. */
  enum Way {
    FIX,
    CORRECTED,
    NOTHING
  }

  static GitFinding nothing(Text why) {
    return new GitFinding(Way.NOTHING, Text.EMPTY, why, TraceFault.GitFix.NONE, Optional.empty());
  }

  GitFinding blaming(Text commit, Optional<FaultySync> brought) {
    return new GitFinding(way, commit, note, fix, brought);
  }
}
