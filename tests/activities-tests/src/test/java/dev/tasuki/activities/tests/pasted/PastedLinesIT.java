package dev.tasuki.activities.tests.pasted;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.harness.TestTools;
import dev.tasuki.runbook.check.RunbookChecker;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.draft.pasted.PastedCommands;
import dev.tasuki.runbook.draft.pasted.ScriptPlaces;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.sandbox.tools.NeededTool;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ResourceText;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each line through the real program and through Tasuki's handlers, from the same state, and
 * compares what the cluster or the account holds afterwards. A model wrote the lines of {@code
 * blind.txt} without sight of the translation. {@code -Dtasuki.lines=REGEX} selects lines.
 */
@OnlyInLongSuite
@Tag(LongSuite.CLUSTER)
final class PastedLinesIT {
  private static final String AFTER = "# after: ";
  private static final ScriptPlaces RUNNER =
      new ScriptPlaces(Optional.of("tools"), Optional.empty(), Set.of("tools"));

  @TempDir private static Path folder;
  @AutoClose private static ShopCluster cluster;
  @AutoClose private static ShopAccount account;
  @AutoClose private static StepsOnHandlers tasuki;
  private static SealedShell shell;

  @BeforeAll
  static void start() throws IOException {
    Path cli = NeededTool.fetch("the AWS CLI", TestTools::fetchAwsCli).get();
    cluster =
        new ShopCluster(
            NeededTool.fetch("a real Kubernetes control plane", ToolsCache::fetchKubernetes).get(),
            folder);
    account = new ShopAccount(cli, folder);
    shell = new SealedShell(folder, cluster, account);
    tasuki = new StepsOnHandlers(folder, cluster.kubeconfig, account.aws.url(), shell);
  }

  static String resource(String name) {
    return ResourceText.of(PastedLinesIT.class, "/pasted/" + name);
  }

  private static Stream<String> linesOf(String file) {
    return Stream.of(resource(file).strip().split("\n\n"));
  }

  static Stream<String> lines() {
    return Stream.concat(linesOf("blind.txt"), linesOf("more.txt"))
        .filter(Pattern.compile(System.getProperty("tasuki.lines", "")).asPredicate());
  }

  private static List<Step.Action> steps(String line) {
    String yaml = PastedCommands.read(line, StepsOnHandlers.TARGET, RUNNER, Locale.ENGLISH).yaml();
    String runbook = "runbook: once\ntarget: cluster\nsteps:\n  - id: all\n    gate: Run?\n";
    RunbookChecker.Outcome checked =
        RunbookChecker.check(
            new SourceText("once.yaml", runbook + yaml.indent(4)), StandardCatalogue.get());
    assertThat(checked.problems()).as(yaml).isEmpty();
    return Outline.of(checked.runbook().orElseThrow().definition()).placedSteps().stream()
        .filter(placed -> !placed.unwinding())
        .map(PlacedStep::step)
        .filter(Step.Action.class::isInstance)
        .map(Step.Action.class::cast)
        .toList();
  }

  private static boolean isScript(List<Step.Action> steps) {
    return steps.getFirst().action().equals(RunScript.NAME);
  }

  @ParameterizedTest
  @MethodSource("lines")
  void tasukiLeavesWhatTheRealProgramLeaves(String line) {
    if (isScript(steps(line))) {
      assertThat(linesOf("blind.txt")).as("only a blind line may be a script").contains(line);
    }
    ComparedSystem system = line.startsWith("aws") ? account : cluster;
    String forReal = prepared(system, line);
    List<String> before = system.holds();
    List<String> theirs;
    try {
      shell.run(forReal);
    } finally {
      theirs = system.holds();
    }
    List<String> ours;
    try {
      tasuki.run(steps(prepared(system, line)));
    } finally {
      ours = system.holds();
    }

    assertThat(theirs).as("the line changes something").isNotEqualTo(before);
    assertThat(without(ours, theirs)).as(line).isEqualTo(without(theirs, ours));
    assertThat(ours).isEqualTo(theirs);
  }

  /** A comment above a line may give a command that somebody has run before it. */
  private static String prepared(ComparedSystem system, String line) {
    String assigned = system.prepare(line);
    if (line.startsWith(AFTER)) {
      shell.run(line.substring(AFTER.length(), line.indexOf('\n')));
    }
    return assigned;
  }

  private static List<String> without(List<String> these, List<String> those) {
    return these.stream().filter(one -> !those.contains(one)).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kubectl get pods -n shop -l app=worker -o wide        | worker-
          kubectl -n shop get cm settings -o yaml               | normal
          kubectl -n shop describe deployment api               | ScalingReplicaSet
          kubectl -n shop rollout status sts/cache              | "done":true
          kubectl -n shop logs debug --tail=5                   | "container":"debug"
          aws events list-rules --output table                  | nightly
          """)
  void aReadIsATypedStepWithAResult(String line, String expected) {
    ComparedSystem system = line.startsWith("aws") ? account : cluster;

    assertThat(Json.write(tasuki.run(steps(system.prepare(line))))).contains(expected);
  }

  /** These commands only print settings, and send no request. */
  @Test
  void theProgramsOfTheRunnerKnowOnlyTheSystemsOfTheTest() {
    String script =
        """
        kubectl config view -o jsonpath='{range .clusters[*]}{.cluster.server}{"\\n"}{end}'
        printenv AWS_ENDPOINT_URL AWS_EC2_METADATA_DISABLED
        env | cut -d= -f1 | grep -iE '^(AWS|KUBE)|proxy' | sort
        """;

    List<String> printed =
        tasuki.run(steps(script)).stream()
            .map(output -> Json.tree(output).getOrDefault("stdout", "").toString().strip())
            .toList();

    assertThat(printed.getFirst().lines())
        .isNotEmpty()
        .allMatch(server -> server.startsWith("https://127.0.0.1:"));
    assertThat(printed.get(1).lines()).containsExactly(account.aws.url(), "true");
    assertThat(printed.getLast().lines())
        .containsExactly(
            "AWS_ACCESS_KEY_ID",
            "AWS_DEFAULT_REGION",
            "AWS_EC2_METADATA_DISABLED",
            "AWS_ENDPOINT_URL",
            "AWS_MAX_ATTEMPTS",
            "AWS_REGION",
            "AWS_SECRET_ACCESS_KEY",
            "KUBECONFIG");
  }

  @Test
  void atLeastThirtyOfTheFortyLinesAreTypedSteps() {
    assertThat(linesOf("blind.txt").map(PastedLinesIT::steps))
        .hasSize(40)
        .filteredOn(steps -> !isScript(steps))
        .hasSizeGreaterThanOrEqualTo(30);
  }
}
