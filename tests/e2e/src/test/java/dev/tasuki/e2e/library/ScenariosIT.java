package dev.tasuki.e2e.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.configuration.installation.Installation;
import dev.tasuki.configuration.installation.Program;
import dev.tasuki.e2e.NeedsAControlPlane;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.process.Application;
import dev.tasuki.sandbox.scenario.FailureScenario;
import dev.tasuki.sandbox.scenario.FinishedScenario;
import dev.tasuki.sandbox.scenario.ScenarioAudience;
import dev.tasuki.sandbox.scenario.ScenarioFiles;
import dev.tasuki.sandbox.scenario.ScenarioSandbox;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each scenario is fixed on real parts, with the worker killed once, under the least roles of its
 * runbook. {@code -Dtasuki.scenarios=db,node} chooses some, and {@code
 * -Dtasuki.scenarios.share=2/3} the second third.
 */
@ExtendWith(NeedsAControlPlane.class)
@Tag(LongSuite.LIBRARY)
final class ScenariosIT {
  private static final String SAMPLE = "crashloop";

  /** The alert of the first runbook also starts a diagnosis by the second. */
  private static final Map<String, String> BESIDE =
      Map.of("mesh-traffic-recover", "workload-diagnose");

  @TempDir private static Path folder;
  @AutoClose private static ScenarioSandbox scenarios;

  @BeforeAll
  static void start() throws IOException {
    // In a long series, the worker that replaces a killed one is killed next, so it is a process.
    scenarios = sandbox(LongSuite.isRunning() ? Sandbox::prepare : TestingTasuki::prepare, folder);
  }

  static ScenarioSandbox sandbox(Function<SandboxOptions, Sandbox> prepare, Path folder)
      throws IOException {
    return new ScenarioSandbox(
        prepare,
        SandboxOptions.quiet(TestingTasuki.home(), folder.resolve("scenarios"))
            .on(SandboxOptions.Cluster.REAL),
        true);
  }

  /** Those with the same configuration follow each other, which saves starts of the programs. */
  static List<String> chosen() {
    String usual = LongSuite.isRunning() ? String.join(",", ScenarioFiles.names()) : SAMPLE;
    List<String> all =
        Stream.of(System.getProperty("tasuki.scenarios", usual).split(","))
            .filter(name -> !ScenarioFiles.read(name).containers())
            .sorted(
                Comparator.comparing(name -> ScenarioFiles.read(name).configuration().toString()))
            .toList();
    String[] share = System.getProperty("tasuki.scenarios.share", "1/1").split("/", 2);
    int number = Integer.parseInt(share[0]);
    int shares = Integer.parseInt(share[1]);
    return all.subList(all.size() * (number - 1) / shares, all.size() * number / shares);
  }

  @ParameterizedTest
  @MethodSource("chosen")
  void itsRunbookFixesIt(String name) throws IOException {
    assertFixed(scenarios, name);
    // A killed worker leaves no class archive, and without one each successor starts slowly.
    if (LongSuite.isRunning()
        && !Installation.at(TestingTasuki.home()).archived(Program.WORKER, System.getenv())) {
      scenarios.sandbox().endApplications();
      scenarios.sandbox().startApplications();
    }
  }

  static List<String> undoable() {
    return chosen().stream().filter(name -> ScenarioFiles.read(name).undo().isPresent()).toList();
  }

  @OnlyInLongSuite
  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("undoable")
  void anUndoFromTheMiddleLeavesThingsAsTheyWere(String name) throws IOException {
    assertUndone(scenarios, name);
  }

  static void assertUndone(ScenarioSandbox scenarios, String name) throws IOException {
    FailureScenario scenario = scenarios.prepare(name);
    RequestedRights rights = allowOnly(scenarios, scenario);

    FinishedScenario played = scenarios.playAndUndo(scenario, printing(name));
    new LeftMeasures(scenarios.sandbox()).assertListedUntilAborted(played.end());
    assertHeld(played, rights);
  }

  static RunView assertFixed(ScenarioSandbox scenarios, String name) throws IOException {
    FailureScenario scenario = scenarios.prepare(name);
    RequestedRights rights = allowOnly(scenarios, scenario);
    scenarios.sandbox().startAsProcess(Application.WORKER);

    FinishedScenario played = scenarios.play(scenario, printing(name));
    new LeftMeasures(scenarios.sandbox()).assertListedUntilAborted(played.end());

    assertHeld(played, rights);
    assertThat(rights.superfluous(played.end())).as("not needed").isEmpty();
    return played.end();
  }

  private static RequestedRights allowOnly(ScenarioSandbox scenarios, FailureScenario scenario) {
    Library library = Library.load(List.of(), StandardCatalogue.get());
    List<CheckedRunbook> started =
        Stream.of(
                Stream.of(scenario.runbook()),
                Stream.ofNullable(BESIDE.get(scenario.runbook())),
                scenario.proposedBy().stream())
            .flatMap(ids -> ids)
            .map(id -> library.find(id).orElseThrow())
            .toList();
    scenarios.allow(started);
    return new RequestedRights(scenarios.sandbox(), started.getFirst(), started);
  }

  private static ScenarioAudience printing(String name) {
    return (key, arguments) -> System.out.println(name + ": " + key + " " + List.of(arguments));
  }

  private static void assertHeld(FinishedScenario played, RequestedRights rights) {
    RunView end = played.end();
    String steps =
        end.steps().stream()
            .map(step -> "%s %s %s%n".formatted(step.path(), step.state().word(), step.detail()))
            .collect(Collectors.joining());
    System.out.println(steps);
    assertThat(played.broken())
        .as(
            "%s %s %s; denied: %s",
            end.progress().now(), end.progress().wrong(), played.changes(), rights.denied())
        .isEmpty();
    assertThat(rights.denied()).as("not in the roles").isEmpty();
  }
}
