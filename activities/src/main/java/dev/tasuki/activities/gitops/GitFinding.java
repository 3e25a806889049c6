package dev.tasuki.activities.gitops;

import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of tracing a fault to a repository.
 *
 * @param origin the responsible commit and its change; empty if there is none
 * @param note further information or instructions for the responder
 * @param reader the controller that deploys the edited file
 * @param sync the sync that deployed the commit
 */
record GitFinding(
    Way way,
    Text origin,
    Text note,
    TraceFault.GitFix fix,
    Optional<Controller> reader,
    Optional<FaultySync> sync) {
  /** Whether Git offers a fix, already contains one, or neither. */
  enum Way {
    FIX,
    CORRECTED,
    /** The value is in a controller's own object, so a pause would never end. */
    NOT_IN_GIT,
    NOTHING
  }

  static GitFinding fix(Text note, TraceFault.GitFix fix, Controller reader) {
    return new GitFinding(Way.FIX, Text.EMPTY, note, fix, Optional.of(reader), Optional.empty());
  }

  static GitFinding corrected(Text note, TraceFault.GitFix fault) {
    return new GitFinding(
        Way.CORRECTED, Text.EMPTY, note, fault, Optional.empty(), Optional.empty());
  }

  static GitFinding notInGit(Text where) {
    return new GitFinding(
        Way.NOT_IN_GIT,
        Text.EMPTY,
        where,
        TraceFault.GitFix.NONE,
        Optional.empty(),
        Optional.empty());
  }

  static GitFinding nothing(Text why) {
    return nothing(why, TraceFault.GitFix.NONE);
  }

  static GitFinding nothing(Text why, TraceFault.GitFix fault) {
    return new GitFinding(Way.NOTHING, Text.EMPTY, why, fault, Optional.empty(), Optional.empty());
  }

  GitFinding noting(Text... more) {
    List<Text> notes =
        Stream.concat(Stream.of(note), Stream.of(more)).filter(one -> !one.isEmpty()).toList();
    return new GitFinding(way, origin, Text.join(" ", notes), fix, reader, sync);
  }

  GitFinding blaming(Text commit, Optional<FaultySync> brought) {
    return new GitFinding(way, commit, note, fix, reader, brought);
  }
}
