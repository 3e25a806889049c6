package dev.tasuki.starter.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.start.StartRules;
import dev.tasuki.runbook.check.FilesChecker;
import dev.tasuki.runbook.definition.TriggerStart;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.run.ConfiguredTargets;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Users and alerts start through {@link ConfiguredTargets}, and schedules through the rules. */
final class DraftStartsTest {
  @TempDir Path folder;

  private static SourceText runbook(String id, String mark, String step) {
    return new SourceText(
        id + ".yaml",
        """
        runbook: %s
        %s
        title: Care
        category: pod
        owner: "@sre"
        target: none
        steps: [ { id: one, %s } ]
        """
            .formatted(id, mark, step));
  }

  private static FilesChecker.Checked checked(String mark) {
    return FilesChecker.check(
        List.of(
            List.of(
                runbook("inner", mark, "wait: 1m"),
                new SourceText("inner.ja.yaml", "texts: ja\ntitle: 手入れ\n"),
                runbook("parent", "", "run: inner"),
                runbook(
                    "grandparent",
                    "",
                    "steps: [ { id: two, wait: 1m } ], finally: [ { id: last, run: parent } ]"),
                runbook("proposer", "", "run: inner, mode: propose"))),
        StandardCatalogue.get());
  }

  private static PinnedRunbook pinned(String id, String mark) {
    FilesChecker.Checked checked = checked(mark);
    return Objects.requireNonNull(checked.runbooks().get(id), checked.problems()::toString)
        .pin("ja");
  }

  private TasukiConfiguration configuration() throws IOException {
    Path file = Files.writeString(folder.resolve("tasuki.yml"), "language: en\n");
    return ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow();
  }

  private void start(String id, String mark, Mode mode) throws IOException {
    new ConfiguredTargets(configuration()).checkStart(pinned(id, mark), Target.none(), mode);
  }

  @ParameterizedTest
  @ValueSource(strings = {"inner", "parent", "grandparent"})
  void whatWouldExecuteADraftStartsOnlyAsADryRunUntilTheMarkIsDeleted(String id) {
    assertThatThrownBy(() -> start(id, "draft: true", Mode.EXECUTE))
        .hasMessageContainingAll("\"inner\"", "delete its line \"draft: true\"");
    assertThatCode(() -> start(id, "draft: true", Mode.DRY_RUN)).doesNotThrowAnyException();
    assertThatCode(() -> start(id, "", Mode.EXECUTE)).doesNotThrowAnyException();
  }

  @Test
  void aScheduleCannotExecuteADraft() throws IOException {
    StartRules rules = new StartRules(configuration());
    assertThatThrownBy(() ->
            rules.checkScheduled(
                pinned("inner", "draft: true"), Target.none(), TriggerStart.EXECUTE))
        .hasMessageContaining("is a draft");
  }

  @Test
  void theCheckWarnsOfEachOfThemButNotOfARunbookThatOnlyProposesTheDraft() {
    assertThat(checked("draft: true").problems())
        .extracting(problem -> problem.place().file())
        .containsExactly("grandparent.yaml", "inner.yaml", "parent.yaml");
  }

  @Test
  void aReviewedRunbookHasNoTraceOfTheMarkInItsDigest() {
    assertThat(Json.write(pinned("inner", "draft: false")))
        .isEqualTo(Json.write(pinned("inner", "")))
        .doesNotContain("draft");
  }
}
