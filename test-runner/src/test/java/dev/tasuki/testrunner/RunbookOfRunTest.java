package dev.tasuki.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.check.RunbookChecker;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.draft.RunbookOfRun;
import dev.tasuki.runbook.draft.pasted.PastedCommands;
import dev.tasuki.runbook.draft.pasted.ScriptPlaces;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.yaml.SourceText;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A one-off run becomes a runbook with the same steps, whose test passes. */
final class RunbookOfRunTest {
  private static final String HEAD =
      """
      runbook: once
      target: cluster
      steps:
        - id: oneOff
          gate: Run this?
          verify: { none: A responder follows the run. }
      """;

  @TempDir private Path folder;

  private static List<Step> steps(PinnedRunbook runbook) {
    return ((Step.Group) runbook.definition().body().getFirst().steps().getFirst()).steps();
  }

  private static PinnedRunbook pinned(String steps) {
    RunbookChecker.Outcome checked =
        RunbookChecker.check(
            new SourceText("once.yaml", HEAD + steps.indent(4)), StandardCatalogue.get());
    assertThat(checked.runbook()).as("%s", checked.problems()).isPresent();
    return checked.runbook().orElseThrow().pin();
  }

  private static PinnedRunbook pasted(String commands) {
    Target target = new Target("prod-a", "cluster", "prod", "eu-west-1", "production", "");
    ScriptPlaces places = new ScriptPlaces(Optional.of("hosts"), Optional.empty(), Set.of("hosts"));
    return pinned(PastedCommands.read(commands, target, places, Locale.ENGLISH).yaml());
  }

  /** The written runbook, after all cases of its test have passed. */
  private PinnedRunbook tested(PinnedRunbook run, int cases) {
    RunbookOfRun files = new RunbookOfRun("fix", "r1", run, "Checkout: ${down}", Locale.JAPANESE);
    String runbook = files.runbook(StandardCatalogue.get());
    RunbookTestFile file =
        new WrittenFiles(folder)
            .with("fix.yaml", runbook)
            .with("fix.test.yaml", files.test())
            .test();
    assertThat(file.problems()).as(runbook + files.test()).isEmpty();
    PinnedRunbook written = file.runbook().orElseThrow();
    assertThat(file.cases(List.of()))
        .hasSize(cases)
        .flatMap(one -> RunbookTestRunner.play(written, one).findings())
        .isEmpty();
    return written;
  }

  @Test
  void pastedCommandsKeepTheirSteps() {
    PinnedRunbook run =
        pasted(
            """
            kubectl -n shop scale deployment/api --replicas=6
            kubectl -n shop rollout status deployment/api
            kubectl -n shop delete pvc data
            kubectl -n shop wait --for=condition=ready pod/cache-0
            kubectl -n shop get pods
            aws sqs purge-queue --queue-url https://sqs.eu-west-1.amazonaws.com/123456789012/jobs
            cd "${HOME}"
            sh "$(pwd)/$(date +%F).sh"
            """);

    assertThat(steps(tested(run, 2))).isEqualTo(steps(run));
  }

  @Test
  void theRunbookBindsTheFilesThatItsScriptsCall() {
    Step.Action script = (Step.Action) steps(tested(pasted("/srv/fix.sh"), 2)).getFirst();

    assertThat(script.with()).doesNotContainKey("unbound");
  }

  @Test
  void readsAloneStillAskForApproval() {
    PinnedRunbook run = pasted("kubectl -n shop get pods");

    assertThat(steps(tested(run, 2))).isEqualTo(steps(run));
  }

  @Test
  void stepsWithConditionsOfTheirOwnGetOnlyTheCaseThatIsSureToPass() {
    PinnedRunbook run =
        pinned(
            """
            steps:
              - id: group
                timeout: 10m
                on-failure: undo
                steps:
                  - { id: aside, kubernetes.cordon: { node: n1 }, timeout: 1m }
                  - { wait: 30s }
              - id: nodes
                kubernetes.list: { kind: Node }
                keep: { ready: "result.items.filter(n, n.ready).size()" }
                until: result.ready > 2
                give-up: { when: result.ready == 0, message: "None is ready on ${target.name}." }
                within: 5m
                stable: 30s
                on-timeout: undo
              - { assert: steps.nodes.ready < 9, message: Too many. }
            """);

    assertThat(steps(tested(run, 1))).isEqualTo(steps(run));
  }
}
