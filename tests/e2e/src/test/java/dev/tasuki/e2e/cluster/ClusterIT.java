package dev.tasuki.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.installation.Installation;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.process.Application;
import dev.tasuki.sandbox.tools.ToolsCache;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/**
 * SIGKILL of every part of a cluster while changes are on their way. {@code mvn verify
 * -Pintegration,postgresql}.
 */
@EnabledIfEnvironmentVariable(named = ToolsCache.SERVER, matches = "postgresql")
final class ClusterIT {
  private static final Duration PATIENCE = Duration.ofMinutes(4);

  /** A fifth of them may be unhealthy at once before a run refuses. */
  private static final int NODES = 40;

  /** The alerts are all of one target, and none of them is a storm or a loop. */
  private static final String NO_STORM =
      "storms: { runs-per-hour: 100, loop-after: 20, settle: 0s }\n";

  private static final Path HOME =
      Path.of(System.getProperty("tasuki.home", "../..")).toAbsolutePath().normalize();

  @Test
  void whateverDiesEachChangeHappensOnce(@TempDir Path folder) throws IOException {
    SandboxOptions options = SandboxOptions.quiet(HOME, folder.resolve("sandbox"));
    try (Sandbox sandbox = Sandbox.prepare(options.withNodes(NODES))) {
      Files.writeString(sandbox.configuration(), NO_STORM, StandardOpenOption.APPEND);
      sandbox.startApplications();
      Second second = Second.beside(sandbox);
      try (ChildProcess worker = second.start(Application.WORKER);
          ChildProcess starter = second.start(Application.STARTER)) {
        round(sandbox, second, died -> died.killWorker());
        sandbox.startWorker();
        round(sandbox, second, died -> died.killStarter());
        sandbox.startStarter();
        round(
            sandbox,
            second,
            died -> {
              died.killTemporal();
              died.startTemporal();
            });
        // It is started again by itself, as by a service manager.
        round(sandbox, second, died -> postgresql(died).destroyForcibly());
        assertThat(worker.alive() && starter.alive()).as("those that nobody killed").isTrue();
      }
      assertThat(sandbox.kubernetes().effects().repeated()).isEmpty();
      assertThat(sandbox.aws().effects().repeated()).isEmpty();
    }
  }

  /** Two runs, one with a change that is not sent yet, one with a change that is not answered. */
  private static void round(Sandbox sandbox, Second second, Consumer<Sandbox> death) {
    sandbox.api().moveTo(sandbox.starterUrl());
    Recovery first = Recovery.ofSomeNode(sandbox);
    Barrier cordon = first.holdCordon(Moment.BEFORE_EFFECT);
    String notSent = first.begin();
    sandbox.api().moveTo(second.starterUrl());
    Recovery other = Recovery.ofSomeNode(sandbox);
    Barrier termination = other.holdTermination(Moment.AFTER_EFFECT);
    String notAnswered = other.begin();
    cordon.awaitReached(PATIENCE);
    termination.awaitReached(PATIENCE);

    death.accept(sandbox);
    cordon.drop();
    termination.drop();

    first.assertReplacedOnce(first.awaitEnd(notSent));
    other.assertReplacedOnce(other.awaitEnd(notAnswered));
  }

  /** The database file names the folder that PostgreSQL has, and that its process. */
  private static ProcessHandle postgresql(Sandbox sandbox) {
    try {
      Path file = sandbox.configuration().resolveSibling("temporal.db");
      Path process = Path.of(Files.readString(file), "data", "postmaster.pid");
      return ProcessHandle.of(Long.parseLong(Files.readAllLines(process).getFirst())).orElseThrow();
    } catch (IOException e) {
      throw new UncheckedIOException("PostgreSQL does not run", e);
    }
  }

  /** The second machine: the same configuration on other ports. */
  private record Second(Path configuration, int worker, int starter, int starterManagement) {
    static Second beside(Sandbox sandbox) throws IOException {
      Second second =
          new Second(
              sandbox.configuration().resolveSibling("second.yml"),
              Ports.free(),
              Ports.free(),
              Ports.free());
      String text = Files.readString(sandbox.configuration());
      for (List<Integer> port :
          List.of(
              List.of(sandbox.ports().workerManagement(), second.worker()),
              List.of(sandbox.ports().starter(), second.starter()),
              List.of(sandbox.ports().starterManagement(), second.starterManagement()))) {
        text = text.replace(port.getFirst().toString(), port.getLast().toString());
      }
      Files.writeString(second.configuration(), text);
      return second;
    }

    String starterUrl() {
      return "http://127.0.0.1:" + starter;
    }

    ChildProcess start(Application application) {
      int management =
          switch (application) {
            case WORKER -> worker;
            case STARTER -> starterManagement;
          };
      Application.Place place =
          new Application.Place(
              Installation.at(HOME),
              configuration,
              management,
              System.getenv(),
              configuration.resolveSibling("second-" + application.module() + ".log"));
      return application.awaitReady(application.launch(place), place);
    }
  }
}
