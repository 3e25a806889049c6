package dev.tasuki.cli.author;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.cli.CommandRun;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.testing.PluginJars;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands of an author, with a plug-in that the SDK's processor has compiled. */
final class OwnActionCommandsTest {
  private static final Path FIXTURE = Path.of("src/test/resources/own-actions");
  private static final String JAR = "plugins/flags.jar";
  private static final String RUNBOOK = "own/flag-off.yaml";

  @TempDir private static Path built;
  @TempDir private Path folder;

  @BeforeAll
  static void compile() throws IOException {
    PluginJars.compiled(built.resolve(JAR), Files.readString(FIXTURE.resolve("Flags.java.txt")));
  }

  @BeforeEach
  void install() throws IOException {
    Files.createDirectory(folder.resolve("plugins"));
    Files.copy(built.resolve(JAR), folder.resolve(JAR));
    Files.copy(FIXTURE.resolve("tasuki.yml"), folder.resolve("tasuki.yml"));
    Path own = Files.createDirectory(folder.resolve("own"));
    try (var files = Files.newDirectoryStream(FIXTURE, "*.yaml")) {
      for (Path file : files) {
        Files.copy(file, own.resolve(file.getFileName()));
      }
    }
  }

  @AfterEach
  void noCodeOfThePluginHasRun() {
    assertThat(System.getProperty("example.flags.loaded")).isNull();
  }

  private String at(String file) {
    return folder.resolve(file).toString();
  }

  private CommandRun tasuki(String... arguments) {
    return CommandRun.of(Map.of("TASUKI_CONFIG", at("tasuki.yml")), arguments);
  }

  private CommandRun check() {
    return tasuki("check", at("tasuki.yml"));
  }

  private void edit(String file, String from, String to) throws IOException {
    String text = Files.readString(folder.resolve(file));
    assertThat(text).contains(from);
    Files.writeString(folder.resolve(file), text.replace(from, to));
  }

  @Test
  void runbooksBlocksAndGuardsMayCallOwnActions() {
    assertThat(check().out).contains("1 block, 1 guard", "tasuki.yml: no problems");
    assertThat(tasuki("diff", "flag-off", at(RUNBOOK)).code).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          flags.set | flags.sett | did you mean "flags.set"?
          percent: 0 | percent: 101 | 100
          percent: 0 | percent: half | expected int
          , percent: 0 | '' | needs the input "percent": int
          switch.previous | switch.previos | did you mean "previous"?
          gate: | title: | has no gate
          target: cluster | target: none | works on
          """)
  void mistakesAreFoundAsWithShippedActions(String right, String wrong, String said)
      throws IOException {
    edit(RUNBOOK, right, wrong);

    CommandRun check = check();

    assertThat(check.out).contains(said);
    assertThat(check.code).isEqualTo(1);
  }

  @Test
  void anUnknownActionSaysWhereItWasLookedFor() throws IOException {
    assertThat(CommandRun.of(Map.of(), "check", at("own")).out).contains("--config");

    Files.writeString(folder.resolve("plugins/audit.jar"), "");
    Files.writeString(folder.resolve(JAR), "torn");
    assertThat(tasuki("check", at("own")).out).contains(at(JAR)).doesNotContain("audit.jar");
    assertThat(check().out).contains("audit.jar");
    assertThat(tasuki("describe", "flag-off").err).contains("is not loaded because", at(JAR));
    assertThat(tasuki("schema").err).contains(at(JAR));

    Files.delete(folder.resolve("plugins/audit.jar"));
    Files.delete(folder.resolve(JAR));
    assertThat(check().out).contains("no jar in " + at("plugins"));
  }

  @Test
  void aNameThatTwoJarsClaimNamesBoth() throws IOException {
    PluginJars.ofContracts(folder.resolve("plugins/old.jar"), PluginJars.contract("flags.set"));

    assertThat(tasuki("describe", "flags.set").err).contains("cannot be used", "old.jar", JAR);
  }

  @Test
  void actionsAreListedAndDescribedInBothLanguages() {
    assertThat(tasuki("actions").out).contains("flags.set", "kubernetes.scale");
    assertThat(tasuki("actions", "--own").out).contains("flags.set").doesNotContain("aws.");
    assertThat(tasuki("describe", "flags.set").out)
        .contains(at(JAR), "Undo: by flags.restore", "The key.", "previous");
    assertThat(tasuki("actions", "flags.set", "-o", "json").out)
        .contains("\"undo\":\"flags.restore\"");
    assertThat(
            CommandRun.of(
                    Map.of("LANG", "ja_JP.UTF-8"),
                    "actions",
                    "flags.set",
                    "--config",
                    at("tasuki.yml"))
                .out)
        .contains("フラグを設定します。", "フラグのキー。");
  }

  @Test
  void theSchemaHasTheInputsOfOwnActions() throws IOException {
    assertThat(
            Json.mapper()
                .readTree(tasuki("schema").out)
                .at("/definitions/inputs.flags.set/properties/flag/description")
                .asText())
        .isEqualTo("The key.");
  }

  @Test
  void theManualProcedureHasTheCommandsOrElseTheInputs() {
    assertThat(tasuki("describe", "flag-off", "--manual").out)
        .contains(
            "\nflagctl set checkout 0 --region ap-northeast-1\n",
            "flagctl set checkout '<steps.switch.previous>'",
            "flags.get does with {\"flag\":\"checkout\"}");
  }

  @Test
  void theRoleThatReadsGetsOnlyTheDeclaredReads() throws IOException {
    JsonNode iam = Json.mapper().readTree(tasuki("permissions", "--format", "iam").out);
    JsonNode rbac =
        Json.mapper().readTree(tasuki("permissions", "--format", "rbac", "-o", "json").out);

    assertThat(iam.at("/main/read").toString())
        .contains("ssm:GetParameter")
        .doesNotContain("ssm:Put", "ssm:Delete", "kms:");
    assertThat(iam.at("/main/change").toString())
        .contains("ssm:GetParameter", "ssm:PutParameter", "ssm:DeleteParameter", "kms:Encrypt")
        .doesNotContain("Condition");
    assertThat(rbac.at("/items/0").toString())
        .contains("pods", "configmaps")
        .doesNotContain("patch");
    assertThat(rbac.at("/items/1").toString())
        .contains("[\"get\",\"patch\"]")
        .doesNotContain("pods");
  }

  @Test
  void thePolicyMayNameAnOwnChangeAndStaysValidWithoutItsJar() throws IOException {
    edit(
        "tasuki.yml",
        "plugins:",
        "policy: { contain-first: { actions: [flags.get], review: '@sre' } }\nplugins:");
    assertThat(loaded().configuration()).isEmpty();

    edit("tasuki.yml", "flags.get", "flags.set");
    assertThat(
            loaded().configuration().orElseThrow().policy().containFirst().orElseThrow().undoes())
        .containsExactly("flags.restore");

    Files.delete(folder.resolve(JAR));
    assertThat(loaded().configuration()).isPresent();
    assertThat(loaded().text()).contains("warning", "flags.set");
  }

  private Loaded loaded() {
    return ConfigurationReader.read(folder.resolve("tasuki.yml"), new TreeMap<>());
  }
}
