package dev.tasuki.cli.local;

import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.StartRequest;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a run is pinned to. It is written before the run is started, so a folder without it has
 * changed nothing.
 *
 * @param settings the team's tasuki.yml
 * @param directory in which the command was typed
 * @param runbooks the id of the runbook, and then those of its child runbooks
 * @param sources the digest of the files that it was copied from
 * @param start the request, which is sent again under the same key until its answer is saved
 * @param project absent, like {@code environment}, if release 0.5.0 started the run
 */
record SavedRun(
    int format,
    Invocation invocation,
    Instant started,
    String user,
    Optional<String> settings,
    String directory,
    List<String> runbooks,
    List<String> groups,
    String sources,
    PinnedTarget target,
    StartRequest start,
    Optional<ProjectMarks> project,
    Optional<SavedEnvironment> environment) {
  static final int FORMAT = 1;

  String runbook() {
    return runbooks.getFirst();
  }

  /** The same run, bound to the definition whose plan was shown. */
  SavedRun showing(PlanAnswer plan) {
    StartRequest bound = start.confirmed(start.target(), plan.definitionDigest());
    return new SavedRun(
        format,
        invocation,
        started,
        user,
        settings,
        directory,
        runbooks,
        groups,
        sources,
        target,
        bound,
        project,
        environment);
  }

  /** The same run in a checkout that has been moved. */
  SavedRun movedTo(
      Invocation typed, String otherDirectory, Optional<String> otherSettings, ProjectMarks marks) {
    return new SavedRun(
        format,
        typed,
        started,
        user,
        otherSettings,
        otherDirectory,
        runbooks,
        groups,
        sources,
        target,
        start,
        Optional.of(marks),
        environment);
  }

  /** The same run, bound to these variables. */
  SavedRun withVariables(Map<String, String> variables, String key) {
    return new SavedRun(
        format,
        invocation,
        started,
        user,
        settings,
        directory,
        runbooks,
        groups,
        sources,
        target,
        start,
        project,
        environment.map(it -> it.with(variables, target, key)));
  }
}
