package dev.tasuki.activities.kubernetes.helm;

import dev.tasuki.activities.dispatch.CleaningHandler;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.kubernetes.container.ToolJob;
import dev.tasuki.catalogue.helm.HelmRollback.Input;
import dev.tasuki.catalogue.helm.HelmRollback.Output;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;

/** Has helm roll a release back. */
public record HelmRollbackHandler(ToolJob tool)
    implements PreparingHandler<Input, Output>, CleaningHandler<Input> {
  /**
   * Helm times out this long before Kubernetes would terminate it, so that it can report the
   * reason.
   */
  private static final Duration EARLIER = Duration.ofSeconds(15);

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    tool.noteRunning(input.namespace(), attempt);
    return tool.prepare(
        new ToolJob.Place(input.image(), input.namespace(), input.serviceAccount(), input.within()),
        args(input),
        Text.of("helm.back", input.release(), input.releaseNamespace(), input.revision()),
        attempt,
        ended -> new Output(ended.succeeded(), ended.reason(), ended.log().text(), ended.job()));
  }

  @Override
  public void cleanUp(Input input, Attempt attempt) {
    tool.confirmEnded(input.namespace(), attempt);
  }

  private static List<String> args(Input input) {
    return List.of(
        "rollback",
        input.release(),
        String.valueOf(input.revision()),
        "--namespace",
        input.releaseNamespace(),
        "--wait",
        "--timeout",
        input.within().minus(EARLIER).toSeconds() + "s");
  }
}
