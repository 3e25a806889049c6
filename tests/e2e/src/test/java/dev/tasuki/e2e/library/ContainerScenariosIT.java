package dev.tasuki.e2e.library;

import dev.tasuki.e2e.containers.NeedsContainers;
import dev.tasuki.sandbox.scenario.ScenarioFiles;
import dev.tasuki.sandbox.scenario.ScenarioSandbox;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** As {@link ScenariosIT}, for the scenarios whose pods run in real containers. */
@OnlyInLongSuite
@ExtendWith(NeedsContainers.class)
@Tag(LongSuite.CONTAINERS)
final class ContainerScenariosIT {
  @TempDir private static Path folder;
  @AutoClose private static ScenarioSandbox scenarios;

  @BeforeAll
  static void start() throws IOException {
    scenarios = new ScenarioSandbox(NeedsContainers.sandboxOptions(folder), false);
  }

  static List<String> names() {
    return Stream.of(
            System.getProperty("tasuki.scenarios", String.join(",", ScenarioFiles.names()))
                .split(","))
        .filter(name -> ScenarioFiles.read(name).containers())
        .toList();
  }

  @ParameterizedTest
  @MethodSource("names")
  void itsRunbookFixesIt(String name) throws IOException {
    ScenariosIT.assertFixed(scenarios, name);
  }
}
