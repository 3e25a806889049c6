package dev.tasuki.starter.standing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.protocol.api.StandingRequest;
import dev.tasuki.protocol.standing.ConfiguredStanding;
import dev.tasuki.protocol.standing.StandingJudge;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.standing.ValueBound;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ResourceText;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TermsBuilderTest {
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
  @TempDir Path folder;
  private String runbook = ResourceText.of(getClass(), "tidy.yaml");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "target": "lab" | allows no standing approval for tidy
          "target": "prod-b" | no schedule executes tidy
          "parameters": {"day": "7"} | no parameter "day"; it has area, days
          "inputs": {"script": "*"} | no change under a gate has the input "script"
          "losses": ["all"] | "all" is not a kind of loss
          "parameters": {"days": "9..4"} | "9..4" is not a bound
          "parameters": {"area": "log*"} | "log*" is not a bound
          "parameters": {"area": "1..5"} | area is not a number
          "parameters": {"days": "3..99"} | 99
          "parameters": {"days": "7,many"} | many
          "mostObjects": 0 | the number of objects is 0
          "usesPerDay": 101 | the number of runs in a day is 101
          "until": "2026-12-31T00:00:00Z" | has passed
          "alerts": "DiskFull" | needs both their integration and their names
          "integration": "main", "alerts": "DiskFull" | no alert executes tidy
          """)
  void aRequestIsRefusedWithItsReason(String fields, String why) throws IOException {
    TermsBuilder builder = builder(fields);
    assertThatThrownBy(() -> builder.build(NOW))
        .isInstanceOf(RunbookException.class)
        .hasMessageContaining(why);
  }

  @Test
  void aScriptWhoseFilesAreWaivedGetsNone() throws IOException {
    runbook =
        runbook
            .replace("set -eu", "git pull && ./prepare.sh")
            .replace("host: app-1", "host: app-1\n      unbound: The branch is reviewed.");
    TermsBuilder builder = builder("");
    assertThatThrownBy(() -> builder.build(NOW))
        .hasMessageContaining("only an approver can let it run");
  }

  @Test
  void theScriptOfAGuardMustNotCallAFile() throws IOException {
    runbook = runbook.replace("lock: files", "lock: files\nguards: [quiet]");
    Files.writeString(
        Files.createDirectories(folder.resolve("runbooks")).resolve("quiet.yaml"),
        """
        guard: quiet
        title: No backup is running
        steps:
          - { id: look, action: script.read, with: { runner: web, host: app-1, script: ./idle.sh } }
          - { assert: steps.look.exitCode == 0, message: A backup is running. }
        """);
    TermsBuilder builder = builder("");
    assertThatThrownBy(() -> builder.build(NOW))
        .hasMessageContaining("idle.sh, which cannot be read");
  }

  @Test
  void parametersWithoutABoundAreFixedAtTheValuesOfTheSchedule() throws IOException {
    assertThat(builder("").build(NOW).parameters())
        .isEqualTo(Map.of("area", ValueBound.parse("logs"), "days", ValueBound.parse("7")));
  }

  @Test
  void approversReadTheScriptThatItHasNoUndoAndThatNoScheduleKeepsTheBounds() throws IOException {
    TermsText text = text("\"parameters\": {\"days\": \"10..20\"}");
    assertThat(text.scripts()).singleElement().asString().contains("-delete");
    assertThat(text.sections())
        .map(it -> it.titleText().english() + ": " + Text.inEnglish(it.lineTexts()).getFirst())
        .anyMatch(
            it -> it.matches(".*cannot be undone: Delete old files .*host=app-1.*script=#1.*"))
        .anyMatch(it -> it.contains("It would cover no run"));
  }

  @Test
  void approversReadWhenTheScheduleStartsItsRuns() throws IOException {
    runbook = runbook.replace("0 3 1 7 *", "30 2 * * *").replace("UTC", "Asia/Tokyo");

    assertThat(Text.inEnglish(text("").sections().getFirst().lineTexts()))
        .containsExactly(
            "The schedule \"30 2 * * *\" starts the run, for example at 2027-01-02 02:30 Asia/Tokyo.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          -delete | -print | prune.with.script was
          0 3 1 7 * | 0 4 1 7 * | was "0 3 1 7 *", and is now "0 4 1 7 *"
          default: 7 | default: 3 | Before: Parameter days: "7"
          gate: Delete them? | 'gate: Delete them?\\n    timeout: 9m' | prune.timeout is new
          set -eu | set -eu | Only its end differs
          """)
  void aRenewalNamesWhatWasEdited(String old, String edited, String said) throws IOException {
    TermsText before = text("");
    runbook = runbook.replace(old, edited.translateEscapes());

    assertThat(differences(before, text(""))).contains(said);
  }

  @Test
  void aRenewalNamesWiderBounds() throws IOException {
    assertThat(differences(text(""), text("\"mostObjects\": 50")))
        .containsSubsequence("Before: A run may change up to 5 ", "Now: A run may change up to 50 ")
        .doesNotContain("Runner");
  }

  @Test
  void aSecondEditFarDownALongScriptIsNotCutOff() throws IOException {
    runbook = runbook.replace("set -eu", "set -eu" + "\n        echo waiting".repeat(50));
    TermsText before = text("");
    runbook = runbook.replace("set -eu", "set -e").replace("+$DAYS", "-$DAYS");

    assertThat(differences(before, text("")))
        .contains("Now: find \"/var/$AREA\" -mtime \"-$DAYS\" -delete");
  }

  @Test
  void aVersionIsFoundByTheDigestInTheTermsAndOneThatIsMissingIsNotCalledTheSame()
      throws IOException {
    TermsText before = text("");
    Optional<PayloadStore> store = Optional.of(new PayloadFolder(folder.resolve("store")));
    new RequestedVersions(store).keep(before.steps().orElseThrow().runbook());
    runbook = runbook.replace("-delete", "-print");
    TermsText after = text("");

    assertThat(new RequestedVersions(store).find(before.terms().definition()))
        .map(PinnedRunbook::digest)
        .contains(before.terms().definition());
    assertThat(new RequestedVersions(store).find(after.terms().definition())).isEmpty();
    assertThat(
            differences(
                new TermsText(before.settings(), before.terms(), NOW, Optional.empty()), after))
        .contains("not available for a comparison");
  }

  private static String differences(TermsText before, TermsText after) {
    return String.join("\n", Text.inEnglish(new TermsDifferences(before, after).lines()));
  }

  private TermsText text(String fields) throws IOException {
    TermsBuilder builder = builder(fields);
    return new TermsText(
        builder.judge().settings(), builder.build(NOW), NOW, Optional.of(builder.steps()));
  }

  private TermsBuilder builder(String fields) throws IOException {
    Path runbooks = Files.createDirectories(folder.resolve("runbooks"));
    Files.writeString(runbooks.resolve("tidy.yaml"), runbook);
    Path file =
        Files.writeString(
            folder.resolve("tasuki.yml"), ResourceText.of(getClass(), "settings.yml"));
    var loaded = ConfigurationReader.read(file, new TreeMap<>());
    var configuration =
        loaded.configuration().orElseThrow(() -> new AssertionError(loaded.problems()));
    ConfiguredStanding settings = new ConfiguredStanding(configuration);
    Library library = Library.load(configuration);
    PinnedRunbook pinned =
        library.find("tidy").orElseThrow(() -> new AssertionError(library.problems())).pin();
    Map<String, Object> values =
        new TreeMap<>(Json.tree(StandingRequest.unchanged("tidy", Optional.of("prod-a"))));
    values.putAll(Json.tree(Json.read("{" + fields + "}", JsonNode.class)));
    StandingRequest request = Json.convert(values, StandingRequest.class);
    return new TermsBuilder(
        new StandingJudge(settings, new Verifier(new TreeMap<>())),
        new GatedSteps(pinned, settings.target(request.target().orElseThrow())),
        request,
        TermsBuilder.Defaults.NONE);
  }
}
