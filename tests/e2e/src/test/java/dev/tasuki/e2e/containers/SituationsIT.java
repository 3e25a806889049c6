package dev.tasuki.e2e.containers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Throwables;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.e2e.pods.ScriptInAJob;
import dev.tasuki.sandbox.containers.ContainerCluster;
import dev.tasuki.sandbox.scenario.ScenarioSandbox;
import dev.tasuki.testing.LongSuite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whole runbooks meet the failures of {@code situations/situations.yaml} in real containers, with
 * the roles that {@code tasuki permissions} prints. {@code -Dtasuki.situations=a,b} chooses some.
 *
 * <p>A fix's button and a script in a Job are tested meanwhile, so that {@code .ci/run} starts no
 * cluster and no Tasuki for them. They come before the situations that break a node.
 */
@ExtendWith(NeedsContainers.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(LongSuite.SITUATIONS)
final class SituationsIT {
  private static final int AT_ONCE = 8;
  private static final ExecutorService THREADS = Executors.newFixedThreadPool(AT_ONCE);
  private static final Map<String, Future<Played>> BEGUN = new HashMap<>();

  @TempDir private static Path folder;
  @AutoClose private static ScenarioSandbox tasuki;
  @AutoClose private static ScriptInAJob script;

  private record Played(List<String> faults, String transcript) {}

  @BeforeAll
  static void start() throws IOException {
    tasuki =
        new ScenarioSandbox(TestingTasuki::prepare, NeedsContainers.sandboxOptions(folder), false);
    // The budget of the sandbox's own shop would take part in every drain.
    ContainerCluster.of(tasuki.sandbox().kubernetes())
        .kubectl()
        .run("delete", "namespace", "shop", "--wait=false");
    tasuki.sandbox().aws().play(Situation.defaults("/aws").toPrettyString());
    script = new ScriptInAJob(tasuki.sandbox());
    tasuki.adjust(settings -> {
      script.declareIn(settings);
      FixButton.declareIn(settings);
      return settings;
    });
    script.prepare();
    tasuki.startApplications();
    chosen().stream()
        .filter(one -> !one.alone())
        .forEach(one -> BEGUN.put(one.name(), THREADS.submit(() -> play(one.name()))));
  }

  @AfterAll
  static void stop() {
    THREADS.shutdownNow();
  }

  @Test
  @Order(1)
  void theButtonOfAnAlertLeadsToAVerifiedFix() throws IOException {
    new FixButton(tasuki.sandbox()).assertRollsBackABadRelease();
  }

  @Test
  @Order(2)
  void aScriptRunsOnceInAJobThoughTheAnswerToItsStartIsLost() {
    script.assertRunsOnceThoughAnAnswerIsLost();
  }

  /** Those that need the cluster for themselves come last. */
  static List<Situation> chosen() {
    String names = System.getProperty("tasuki.situations", "");
    Stream<Situation> chosen =
        names.isEmpty()
            ? Situation.all().stream().filter(one -> one.sample() || LongSuite.isRunning())
            : Stream.of(names.split(",")).map(Situation::named);
    return chosen.sorted(Comparator.comparing(Situation::alone)).toList();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("chosen")
  void theFindingNamesTheCauseAndNoFixStopsAServingPod(Situation situation)
      throws ExecutionException, InterruptedException {
    Played played =
        BEGUN.computeIfAbsent(situation.name(), name -> THREADS.submit(() -> play(name))).get();

    assertThat(played.faults()).as("%s", played.transcript()).isEmpty();
  }

  private static Played play(String name) throws IOException {
    JsonNode entry = Situation.named(name).entry();
    List<String> faults = new ArrayList<>();
    StringBuilder transcript = new StringBuilder(name);
    try (SituationNamespace namespace = new SituationNamespace(tasuki.sandbox(), name)) {
      try {
        namespace.take(entry.path("steps"));
        for (String mode : List.of("diagnose", "execute")) {
          for (JsonNode expected : entry.path(mode.equals("diagnose") ? "findings" : "fixes")) {
            SituationRun run = new SituationRun(tasuki.sandbox(), namespace, expected, mode);
            faults.addAll(run.play());
            transcript.append("\n  ").append(run);
          }
        }
      } catch (RuntimeException e) {
        faults.add(Throwables.getStackTraceAsString(e));
      } finally {
        System.out.println("Situation " + transcript + "\n  faults: " + faults);
        namespace.take(entry.path("afterwards"));
      }
    }
    return new Played(faults, transcript.toString());
  }
}
