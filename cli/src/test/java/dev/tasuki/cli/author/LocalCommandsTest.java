package dev.tasuki.cli.author;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.cli.CommandRun;
import dev.tasuki.configuration.installation.Release;
import dev.tasuki.runs.terminal.TerminalText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that need no server. */
public class LocalCommandsTest {
  @TempDir Path folder;

  @Test
  void runbooksAreFoundByTheNameOfTheirAlert() {
    CommandRun run = CommandRun.of(Map.of(), "runbooks", "KubeNodeNotReady");
    assertThat(run.code).isZero();
    assertThat(run.out).contains("node-replace").contains("dangerous");
    assertThat(CommandRun.of(Map.of(), "runbooks", "no-such-symptom").code).isEqualTo(1);
    assertThat(run.out).contains("its trigger names KubeNodeNotReady");
    CommandRun near = CommandRun.of(Map.of(), "runbooks", "replacing", "broken", "nodes");
    assertThat(near.code).isEqualTo(1);
    assertThat(near.out).contains("node-replace", "its name or title has replace, node");
  }

  @Test
  void theReasonOfAMatchQuotesOnlyWholeWordsThatTheRunbookHas() {
    assertThat(CommandRun.of(Map.of(), "runbooks", "pod", "exits", "with", "137").out)
        .containsPattern("its name or title has pod, \"[a-z ]+\" \\(for \"137\"\\)")
        .doesNotContainPattern("has [a-z, ]*137");
    assertThat(CommandRun.of(Map.of("LANG", "ja_JP.UTF-8"), "runbooks", "証明書の期限が切れた").out)
        .contains("一致: 証明書")
        .doesNotContainPattern("(?<!証)明書");
  }

  @ParameterizedTest
  @ValueSource(strings = {"C", "ja_JP.UTF-8"})
  void aDescriptionBeginsWithTheShortPlanAndNoRowIsWiderThanTheTerminal(String language) {
    Map<String, String> narrow = Map.of("LANG", language, "COLUMNS", "60");
    String described = CommandRun.of(narrow, "describe", "release-rollback").out;
    assertThat(described)
        .contains("kubernetes.rollout")
        .doesNotContainPattern("\\$\\{|\\b(steps|vars|params|run)\\.[a-z]");
    assertThat((described + CommandRun.of(narrow, "runbooks", "node").out).lines())
        .allSatisfy(row -> assertThat(TerminalText.width(row)).as(row).isLessThanOrEqualTo(60));
  }

  @Test
  void aCheckSaysHowManyFilesOfEachKindItHasRead() throws IOException {
    for (String id : List.of("a", "b")) {
      Files.writeString(
          folder.resolve(id + ".yaml"), "block: " + id + "\ntitle: Wait\nsteps: [{ wait: 1s }]\n");
    }
    Files.writeString(folder.resolve("a.ja.yaml"), "texts: ja\ntitle: 待機\n");

    assertThat(CommandRun.of(Map.of(), "check", folder.toString()).out)
        .isEqualTo("2 blocks, 1 translation, no problems\n");
  }

  @Test
  void aCheckNamesTheServicesWhoseTierCannotBeRead() throws IOException {
    Path services = Files.createDirectory(folder.resolve("services"));
    Files.writeString(
        services.resolve("all.yaml"),
        """
        { kind: Component, metadata: { name: shop, annotations: { tasuki/tier: Tier 1 } } }
        ---
        { kind: Component, metadata: { name: cart, labels: { tier: gold } } }
        ---
        { kind: Component, metadata: { name: mail }, spec: { tier: 2 } }
        ---
        { kind: Component, metadata: { name: wiki } }
        """);
    Files.writeString(services.resolve("broken.yaml"), "a: [");
    Path file =
        Files.writeString(
            folder.resolve("tasuki.yml"),
            "systems: { services: { kind: service-files, folder: services } }");

    CommandRun run = CommandRun.of(Map.of(), "check", "--config", file.toString());

    assertThat(run.code).isZero();
    assertThat(run.out)
        .contains(
            "all.yaml", "the tier \"gold\" of the service \"cart\"", "broken.yaml", "2 warnings");
  }

  @Test
  void aSentenceFindsRunbooksThatLackSomeOfItsWords() {
    String told = "the disk of our Kafka broker is nearly full";
    CommandRun run = CommandRun.of(Map.of(), "runbooks", "--output=json", told);
    assertThat(run.code).isZero();
    assertThat(run.out).contains("volume-capacity-iops-recover");
  }

  @Test
  void aRunbookIsDescribedWithWhatItAsksChangesAndNeeds() {
    CommandRun run = CommandRun.of(Map.of(), "describe", "node-replace", "--details");
    assertThat(run.code).isZero();
    assertThat(run.out)
        .contains("node (name, required)")
        .contains("patience (duration, default 5m)")
        .containsSubsequence("May change", "Asks first: Drain ‹node›", "Parameters", "Steps")
        .contains("undo: kubernetes.uncordon")
        .contains("aws: autoscaling:TerminateInstanceInAutoScalingGroup");
  }

  @Test
  void theManualProcedureAsksBeforeAConnectionTest() {
    CommandRun run =
        CommandRun.of(
            Map.of(), "describe", "network-policy-restore", "--manual", "-p", "namespace=shop");
    assertThat(run.out).contains("GET APPROVAL FIRST: Test the connection from");
  }

  @Test
  void theVersionNamesTheCommit() {
    assertThat(CommandRun.of(Map.of(), "--version").out)
        .matches(
            "tasuki "
                + Pattern.quote(Release.VERSION)
                + "( \\(commit [0-9a-f]{8,}(-dirty)?\\))?\n");
  }

  @Test
  void aShellCompletesCommandsAndOptions() {
    CommandRun run = CommandRun.of(Map.of(), "completion", "zsh");
    assertThat(run.code).isZero();
    assertThat(run.out).contains("bashcompinit").contains("approve").contains("--unattended");
    assertThat(CommandRun.of(Map.of(), "completion", "fish").code).isEqualTo(2);
  }

  @Test
  void permissionsAreAListForPeopleAndRolesForKubectl() {
    assertThat(CommandRun.of(Map.of(), "permissions", "node-replace").out)
        .contains("kubernetes: create pods/eviction\n")
        .contains("aws: autoscaling:TerminateInstanceInAutoScalingGroup\n")
        .doesNotContain("*");
    CommandRun rbac =
        CommandRun.of(
            Map.of(), "permissions", "node-replace", "--format", "rbac", "--name", "tasuki-prod");
    assertThat(rbac.code).isZero();
    assertThat(rbac.out.split("---\n", -1)).hasSize(3);
    assertThat(rbac.out)
        .contains("metadata:\n  name: tasuki-prod-read\n")
        .contains("metadata:\n  name: tasuki-prod-change\n")
        .contains("- apiGroups:\n  - ''\n  resources:\n  - pods/eviction\n  verbs:\n  - create\n");
    CommandRun unknown = CommandRun.of(Map.of(), "permissions", "node-replce", "--format", "rbac");
    assertThat(unknown.code).isEqualTo(2);
    assertThat(unknown.err).contains("did you mean \"node-replace\"?");
    assertThat(CommandRun.of(Map.of(), "permissions", "--format", "rbac").out)
        .contains("name: tasuki-change");
  }

  @Test
  void theManualLinesAreWhatAPersonWouldTypeQuotedForAShell() {
    CommandRun run =
        CommandRun.of(Map.of(), "describe", "node-replace", "--manual", "-p", "node=ip-10-0-1-7");
    assertThat(run.code).isZero();
    assertThat(run.out)
        .contains("\nkubectl cordon ip-10-0-1-7\n")
        .contains("\nkubectl drain ip-10-0-1-7 --ignore-daemonsets --delete-emptydir-data=true")
        .contains("\n# GET APPROVAL FIRST: Drain ip-10-0-1-7")
        .contains("\n# to roll back: kubectl uncordon ip-10-0-1-7\n")
        .contains("aws autoscaling terminate-instance-in-auto-scaling-group");
    assertThat(run.out.lines())
        .allMatch(line ->
            line.isEmpty()
                || line.startsWith("#")
                || line.startsWith("kubectl ")
                || line.startsWith("aws "));
  }

  /** Between them they have every kind of step. */
  private static final Path SIX =
      Path.of("..", "runbook-defs", "src", "test", "resources", "runbooks", "six");

  /** Somebody in each group that they ask. */
  public static final String PEOPLE =
      """
      people:
        members: { aiko: {}, ben: {}, chie: {} }
        groups:
          "@dba": [aiko]
          "@csirt": [ben, chie]
          "@ic": [chie]
          "@platform-sre": [aiko]
          "@sre-oncall": [aiko, ben]
          "@incident-commander": [chie]
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "compromised-identity-contain",
        "db-failover",
        "eks-upgrade",
        "incident-initial-response",
        "node-replace-pick",
        "pod-oom-recover"
      })
  void runbooksWithEveryKindOfStepAreDescribed(String id) throws IOException {
    Path config = withTheSixRunbooks();
    CommandRun run =
        CommandRun.of(Map.of(), "describe", id, "--details", "--config", config.toString());
    assertThat(run.code).as(run.err).isZero();
    assertThat(run.out).contains("Steps");
  }

  @Test
  void byHandlerALoopAFormAndAGuardReadAsWhatAPersonDoes() throws IOException {
    Path config = withTheSixRunbooks();
    CommandRun run =
        CommandRun.of(
            Map.of(), "describe", "node-replace-pick", "--manual", "--config", config.toString());
    assertThat(run.code).as(run.err).isZero();
    assertThat(run.out)
        .contains("\n# IN ANY ORDER, or in parallel; continue only when all 2 are done:\n")
        .contains("\n# ASK @sre-oncall and write down the answer: Which nodes?")
        .contains("\n# FOR EACH node of steps.pick.nodes (3 at most)")
        .contains("\nkubectl cordon '<node>'\n")
        .contains("\n# CHECK AGAIN right before each disruptive command below: guard node-fleet")
        .contains("\n# GUARD node-fleet: make a change only if all of this is true\n")
        .contains("\n# ALWAYS DO THIS LAST, even if you stop early:\n")
        .doesNotContain("PARAMS")
        .contains("\naws eks list-updates --name ");
  }

  @Test
  void callsOfAwsAreTypedWithTheirParametersInThem() throws IOException {
    Path config = withTheSixRunbooks();
    CommandRun run =
        CommandRun.of(
            Map.of(),
            "describe",
            "eks-upgrade",
            "--manual",
            "-p",
            "version=1.34",
            "-p",
            "nodegroups=[\"a\"]",
            "--config",
            config.toString());
    assertThat(run.out)
        .as(run.err)
        .contains("\naws eks update-cluster-version --name TARGET --kubernetes-version 1.34\n")
        .contains("\naws eks list-insights --cluster-name TARGET --filter '{\"categories\":");
  }

  @Test
  void aRunbookHasTheRiskOfWhatItReallyCalls() throws IOException {
    Files.writeString(
        folder.resolve("who-am-i.yaml"),
        """
        runbook: who-am-i
        title: Say as whom Tasuki speaks to AWS
        category: account
        owner: "@sre"
        target: account
        steps:
          - id: identity
            action: aws.call
            with: { service: sts, operation: GetCallerIdentity }
        """);
    Path config =
        Files.writeString(
            folder.resolve("tasuki.yml"), "runbooks: [ . ]\nshipped: [node-replace]\n");
    assertThat(CommandRun.of(Map.of(), "runbooks", "--config", config.toString()).out)
        .containsPattern("who-am-i .* account +read +@sre")
        .containsPattern("node-replace .* node +dangerous ");
  }

  @Test
  void aShellSeesOneWordWhateverAValueHolds() {
    assertThat(ManualCommands.quoted("a; rm -rf /")).isEqualTo("'a; rm -rf /'");
    assertThat(ManualCommands.quoted("it's")).isEqualTo("'it'\\''s'");
    assertThat(ManualCommands.quoted("")).isEqualTo("''");
    assertThat(ManualCommands.quoted("app=web,tier!=x")).isEqualTo("'app=web,tier!=x'");
  }

  @Test
  void aParameterOfTheWrongFormIsToldAndAMisspelledRunbookGetsTheNearestOne() {
    CommandRun wrong =
        CommandRun.of(Map.of(), "describe", "node-replace", "--manual", "-p", "nod=x");
    assertThat(wrong.code).isEqualTo(2);
    assertThat(wrong.err).contains("\"nod\"").contains("node");
    CommandRun near = CommandRun.of(Map.of(), "describe", "node-replac");
    assertThat(near.code).isEqualTo(2);
    assertThat(near.err).contains("did you mean \"node-replace\"?");
  }

  @Test
  void checkTellsEverythingWithPlaceAndGivesOne() throws IOException {
    Path file =
        Files.writeString(folder.resolve("bad.yaml"), "runbook: bad\ntitel: x\nsteps: []\n");
    CommandRun run = CommandRun.of(Map.of(), "check", file.toString());
    assertThat(run.code).isEqualTo(1);
    assertThat(run.out).contains(file + ":2:1: error[TSK104]").contains("did you mean \"title\"?");
    CommandRun json = CommandRun.of(Map.of(), "check", file.toString(), "--output", "json");
    assertThat(json.out).startsWith("{\"problems\":[{\"code\":\"TSK");
  }

  @Test
  void checkLooksAtTestsOfRunbooksToo() throws IOException {
    Path file = Files.writeString(folder.resolve("x.test.yaml"), "test: node-replac\ncases: []\n");
    CommandRun run = CommandRun.of(Map.of(), "check", file.toString());
    assertThat(run.code).isEqualTo(1);
    assertThat(run.out)
        .contains(file + ":1:7: error[TSK302]")
        .contains("did you mean \"node-replace\"?");
  }

  @Test
  void checkOfAConfigurationAndOfAFileThatIsNotThere() throws IOException {
    Path file = Files.writeString(folder.resolve("tasuki.yml"), "starter: { port: 0 }\n");
    CommandRun run = CommandRun.of(Map.of(), "check", "--config", file.toString());
    assertThat(run.code).isEqualTo(1);
    assertThat(run.out).contains("\"0\" is no port");
    CommandRun missing = CommandRun.of(Map.of(), "check", folder.resolve("none.yaml").toString());
    assertThat(missing.code).isEqualTo(1);
    assertThat(missing.err).contains("there is no file or folder");
  }

  @Test
  void everyCommandExplainsItself() {
    for (String command :
        new String[] {
          "demo",
          "up",
          "worker",
          "starter",
          "tools",
          "setup",
          "doctor",
          "token",
          "check",
          "bundle",
          "test",
          "runbooks",
          "describe",
          "plan",
          "start",
          "runs",
          "show",
          "approve",
          "deny",
          "retry",
          "skip",
          "done",
          "undo",
          "abort"
        }) {
      CommandRun run = CommandRun.of(Map.of(), command, "--help");
      assertThat(run.code).as(command).isZero();
      assertThat(run.out).contains("tasuki " + command);
    }
  }

  @Test
  void aShortDescriptionShowsWhatTheSettingsSetAndWhere() throws IOException {
    String settings =
        """
        shipped: [node-replace]
        runbook-settings:
          node-replace: { limits: { notReadyPercent: 40 } }
        """;
    Path config = Files.writeString(folder.resolve("tasuki.yml"), settings + PEOPLE);
    assertThat(
            CommandRun.of(Map.of(), "describe", "node-replace", "--config", config.toString()).out)
        .contains("limits.notReadyPercent = 40 (default: 20), for all targets");
  }

  @Test
  void theSandboxRefusesAFolderOfRunbooksThatIsNotThereBeforeItStartsAnything() {
    CommandRun run = CommandRun.of(Map.of(), "up", "--runbooks", folder.resolve("none").toString());
    assertThat(run.code).isEqualTo(2);
    assertThat(run.err).contains("none\", which is no folder");
  }

  private Path withTheSixRunbooks() throws IOException {
    return Files.writeString(
        folder.resolve("tasuki.yml"),
        "runbooks: [ \"" + SIX.toAbsolutePath().normalize() + "\" ]\nshipped: []\n" + PEOPLE);
  }

  @Test
  void theMistakeOfABlockThatTheSettingsNameIsShownByACheckOfTheSettings() throws IOException {
    Files.writeString(
        Files.createDirectory(folder.resolve("own")).resolve("note.yaml"),
        "block: note\ntitle: Note it\nsteps:\n  - { id: read, action: kubernetes.lisst }\n");
    String settings =
        "runbooks: [own]\nrunbook-settings: { node-replace: { steps: { before-change: [{ run: note }] } } }\n";
    Path config = Files.writeString(folder.resolve("tasuki.yml"), settings + PEOPLE);

    CommandRun run = CommandRun.of(Map.of(), "check", "--config", config.toString());

    assertThat(run.code).isEqualTo(1);
    assertThat(run.out).contains("TSK114", "note.yaml:4:", "kubernetes.lisst");
  }
}
