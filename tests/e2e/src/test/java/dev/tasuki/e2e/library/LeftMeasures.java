package dev.tasuki.e2e.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.processes.Await;
import dev.tasuki.protocol.api.TemporaryMeasure;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.scenario.OnCallResponders;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The temporary measure that the run of a scenario leaves, as {@code tasuki temporary} lists it.
 */
final class LeftMeasures {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final Sandbox sandbox;

  LeftMeasures(Sandbox sandbox) {
    this.sandbox = sandbox;
  }

  /** Its run is then aborted, because it would read on under the roles of the next scenario. */
  void assertListedUntilAborted(RunView end) {
    if (end.steps().stream()
        .noneMatch(step ->
            step.path().matches("(.*/)?(track|ends/restore)") && step.state() == StepState.DONE)) {
      return;
    }
    assertThat(Await.until(PATIENCE, () -> !of(end).isEmpty())).as("is listed").isTrue();
    TemporaryMeasure measure = of(end).getFirst();
    System.out.println(measure);
    assertThat(measure.what()).doesNotContain("${", "TSK");
    assertThat(measure.target()).isEqualTo(end.target().name());
    assertThat(measure.owner()).startsWith("@");

    OnCallResponders responders = new OnCallResponders(sandbox);
    assertThat(Await.until(PATIENCE, () -> responders.abort(measure.run(), false)))
        .as("is aborted")
        .isTrue();
    assertThat(Await.until(PATIENCE, () -> of(end).isEmpty())).as("is no longer listed").isTrue();
  }

  private List<TemporaryMeasure> of(RunView run) {
    String listed =
        sandbox.api().get("/api/v1/temporary", sandbox.person(DemoPerson.HANAKO)).body();
    return Stream.of(Json.read(listed, TemporaryMeasure[].class))
        .filter(measure -> measure.run().startsWith(run.id()))
        .toList();
  }
}
