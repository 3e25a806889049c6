package dev.tasuki.activities.gitops;

import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/**
 * What a repository says about a fault.
 *
 * @param origin the commit and what it changed; empty if none is to blame
 * @param note what a person has to know besides, or to do
 * @param sync that brought the commit
 */
record GitFinding(
    Way way, Text origin, Text note, TraceFault.GitFix fix, Optional<FaultySync> sync) {
  /** What can be done in Git. */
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
