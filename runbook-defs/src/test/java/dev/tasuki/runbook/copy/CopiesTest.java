package dev.tasuki.runbook.copy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.library.ShippedFiles;
import dev.tasuki.runbook.library.SingleFiles;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CopiesTest {
  @TempDir Path folder;

  @Test
  void everyShippedRunbookChecksCleanAsACopyUnderAnotherId() {
    List<SourceText> files = new ArrayList<>();
    for (String id : ShippedFiles.folders().keySet()) {
      ShippedCopy.files(id, "my-" + id)
          .forEach((name, text) -> files.add(new SourceText(name, text)));
    }

    assertThat(SingleFiles.check(files, List.of(), Optional.empty())).isEmpty();
  }

  /** A copy of an earlier release, whose runbook had this text in place of today's. */
  private Path copied(String today, String earlier) throws IOException {
    SortedMap<String, String> files = new TreeMap<>(ShippedCopy.files("node-replace", "ours"));
    files.computeIfPresent("ours.yaml", (_, text) -> text.replace(today, earlier));
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.writeString(folder.resolve(file.getKey()), file.getValue());
    }
    Path copy = folder.resolve("ours.yaml");
    Files.writeString(Origin.beside(copy), new Origin("node-replace", "ours", "1", files).json());
    return copy;
  }

  @Test
  void aChangedOriginalIsWarnedOfUnlessOnlyACommentChanged() throws IOException {
    assertThat(CopyCheck.warnings(copied("category: node", "category: node # old"))).isEmpty();
    assertThat(CopyCheck.warnings(copied("category: node", "category: nodes")))
        .extracting(Problem::message)
        .containsExactly(
            "the shipped runbook \"node-replace\" has changed since this copy was made from it");
  }

  @Test
  void aTranslationWhoseOriginalWasEditedIsWarnedOf() throws IOException {
    Path copy = copied("", "");
    Files.writeString(copy, Files.readString(copy).replaceFirst("\ntitle: ", "\ntitle: Never "));

    assertThat(CopyCheck.warnings(copy))
        .extracting(Problem::message)
        .containsExactly("the original of \"title\" has changed, and this translation has not");
  }

  @Test
  void anOutdatedTranslationIsAlsoFoundInWhatFillsASkeleton() throws IOException {
    SortedMap<String, String> files = ShippedCopy.files("namespace-cap-track", "ours");
    Path copy = folder.resolve("ours.yaml");
    Files.writeString(
        copy, files.getOrDefault("ours.yaml", "").replace("still exists", "is there"));
    Files.writeString(folder.resolve("ours.ja.yaml"), files.get("ours.ja.yaml"));
    Files.writeString(
        Origin.beside(copy), new Origin("namespace-cap-track", "ours", "1", files).json());

    assertThat(ShippedCopy.shared(files)).containsExactly("measure-track");
    assertThat(CopyCheck.warnings(copy))
        .extracting(Problem::message)
        .containsExactly(
            "the original of \"inForce.status\" has changed, and this translation has not");
  }

  @Test
  void aDamagedOriginIsWarnedOf() throws IOException {
    Path copy = copied("", "");
    Files.writeString(Origin.beside(copy), "<<<<<<< HEAD");

    assertThat(CopyCheck.warnings(copy))
        .singleElement()
        .matches(one -> one.message().contains("damaged"));
  }
}
