package dev.tasuki.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.TemporalServer;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.testing.LongSuite;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The simulated Temporal is honest: a sample of random stories has the same effects and results on
 * a real server.
 */
@Tag(LongSuite.TEMPORAL)
final class RealTemporalIT {
  private static final int STORIES = LongSuite.isRunning() ? 60 : 9;
  private static final int AT_ONCE = 5;

  /**
   * On a busy machine, a heartbeat can come too late. That is a fault which the story does not
   * have.
   */
  private static final int MOST_PLAYS = 4;

  /** These need exact times, control of the server, or the small limits of the simulation. */
  private static final Pattern LEFT_OUT =
      Pattern.compile(
          "is scheduled| timer|tasuki\\.|/release|/look|/identify|=(no-worker|host-d|continues|terminated|reset|history|failover|no-journal|pause|freeze|wait|answer-late|fence-slow|script-slow|script.run=request-late|retry-with|skip-waiting|unattended|rerun|result-large)");

  /** The order of effects would be a race. A child that only shows a form would not be noticed. */
  private static final Pattern RACING =
      Pattern.compile(
          "parallel|\"at-most\":2|\"second\"|\"wait\":false|premise|\"\\d+s\"|max-duration|checklist|one_off");

  private final AtomicInteger namespaces = new AtomicInteger();

  @Test
  void aSampleOfStoriesHasTheSameEffects(@TempDir Path folder) throws Exception {
    List<Play> sample = sample();
    var options =
        new TemporalServer.Options(
            new ToolsCache(
                    Path.of(System.getProperty("tasuki.home", "../..")),
                    System.getenv(),
                    _ -> {},
                    Locale.ENGLISH)
                .fetch()
                .temporal(),
            folder.resolve("temporal.db"),
            folder.resolve("temporal.log"),
            Ports.free(),
            Ports.free(),
            0);
    try (ChildProcess _ = TemporalServer.startBare(options);
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE)) {
      WorkflowServiceStubs service =
          WorkflowServiceStubs.newServiceStubs(
              WorkflowServiceStubsOptions.newBuilder()
                  .setTarget(options.address())
                  .setRpcQueryTimeout(Duration.ofMinutes(1))
                  .build());
      try {
        for (Future<?> one :
            threads.invokeAll(
                sample.stream()
                    .map(it -> Executors.callable(() -> compare(it, service, options.httpPort())))
                    .toList())) {
          one.get();
        }
      } finally {
        service.shutdownNow();
      }
    }
  }

  /** A third of the stories are cancelled in Temporal, and a third are aborted. */
  private static List<Play> sample() {
    List<Play> sample = new ArrayList<>();
    for (long number = 0; sample.size() < STORIES; number++) {
      Plan plan = RandomRunbooks.of(number);
      Command wanted =
          List.of(Command.CANCEL_IN_TEMPORAL, Command.ABORT_AND_UNDO, Command.RETRY)
              .get(sample.size() % 3);
      if (!RACING.matcher(plan.files.toString()).find()) {
        LongStream.range(100 * number, 100 * number + 100)
            .mapToObj(seed ->
                Play.of(plan, Choices.of(seed, deviation -> !LEFT_OUT.matcher(deviation).find())))
            .filter(
                it -> it.scene().occurred.contains(wanted) && it.scene().targets.effects.size() > 1)
            .filter(it -> it.story().deviations().size() > 1 && it.took().toSeconds() < 25)
            .findFirst()
            .ifPresent(sample::add);
      }
    }
    return sample;
  }

  private void compare(Play simulated, WorkflowServiceStubs service, int httpPort) {
    List<String> expected =
        outcome(
            simulated.scene(),
            simulated.temporal().runs.values().stream()
                .map(it -> it.interpreter().view())
                .toList());
    for (int play = 1; ; play++) {
      String namespace = "story-" + namespaces.incrementAndGet();
      TemporalServer.ensureNamespace(httpPort, namespace);
      Scene scene =
          new Scene(
              simulated.scene().plan,
              Choices.of(simulated.story().deviations()),
              Instant.now(),
              it -> new RealTemporal(it, service, namespace));
      try (RealTemporal temporal = (RealTemporal) scene.engine) {
        synchronized (scene) {
          scene.startRuns();
        }
        boolean ended = Await.until(Duration.ofMinutes(1), temporal::advance);
        List<String> real = outcome(scene, temporal.views());
        String both =
            simulated.report() + "\nOn the real server:\n" + String.join("\n", scene.account());
        if ((ended && real.equals(expected)) || play == MOST_PLAYS) {
          assertThat(real).as(() -> both).isEqualTo(expected);
          return;
        }
        System.out.println("This story is played again:\n" + both);
      }
    }
  }

  private static List<String> outcome(Scene scene, List<RunView> views) {
    List<String> lines =
        new ArrayList<>(scene.targets.effects.stream().map(Effect::toString).toList());
    for (RunView view : views) {
      if (view.id().equals("first") || !view.changes().isEmpty()) {
        lines.add(view.id() + " " + view.state());
        view.changes().forEach(it -> lines.add(it.path() + " " + it.certain() + " " + it.undo()));
      }
    }
    // The number of a click also counts refused commands, and how many there are depends on timing.
    return lines.stream().map(it -> it.replaceAll("typed-click-\\d+", "typed")).toList();
  }
}
