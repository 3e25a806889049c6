package dev.tasuki.runbook.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.ProblemRenderer;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ShippedFilesTest {
  private static final Path FOLDER = Path.of("library");
  private static final String HEAD = "title: T\ncategory: c\nowner: '@sre'\ntarget: cluster\n";

  /** An installation rests on this: it does not check shipped files again. */
  @Test
  void allPassTheWholeCheckWithoutAWarning() {
    Library library = Library.load(List.of(FOLDER), StandardCatalogue.get());

    assertThat(ProblemRenderer.text(library.problems(), library.sources())).isEmpty();
    assertThat(library.runbooks().keySet()).isEqualTo(ShippedFiles.folders().keySet());
    assertThat(library.runbooks().values())
        .filteredOn(Fixes::is)
        // No guard can read every cluster. Each of its changes expects the image that was found.
        .filteredOn(runbook -> !runbook.definition().id().equals("vulnerable-image-contain"))
        .allSatisfy(runbook ->
            assertThat(runbook.definition().premise())
                .as("premise of %s", runbook.definition().id())
                .isNotEmpty());
  }

  @Test
  void everyFileIsListedFromAFolderAndFromAJar(@TempDir Path folder) throws IOException {
    List<String> paths =
        RunbookFolders.files(FOLDER, new Problems()).stream()
            .map(file -> FOLDER.relativize(file).toString())
            .toList();
    Path jar = folder.resolve("with space.jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      zip.putNextEntry(new ZipEntry("elsewhere/other.yaml"));
      for (String path : paths) {
        zip.putNextEntry(
            new ZipEntry(Library.class.getPackageName().replace('.', '/') + "/" + path));
      }
    }

    assertThat(ShippedPaths.list())
        .as("after a file was moved or removed, build with \"clean\"")
        .containsExactlyInAnyOrderElementsOf(paths);
    assertThat(ShippedPaths.list(jar)).containsExactlyInAnyOrderElementsOf(paths);
  }

  @Test
  void aBlockOrGuardWithOneUserLiesInItsFolderAndAllOthersAreShared() {
    Map<String, Set<String>> users = new HashMap<>();
    Library.load(List.of(), StandardCatalogue.get())
        .runbooks()
        .forEach((id, runbook) -> {
          String folder = ShippedFiles.folders().get(id) + "/" + id;
          users.put(id, Set.of(folder));
          runbook.uses().stream()
              .filter(use -> use.kind() != FileKind.RUNBOOK)
              .forEach(part -> users.computeIfAbsent(part.id(), _ -> new HashSet<>()).add(folder));
        });

    for (String path : ShippedPaths.list()) {
      String name = Path.of(path).getFileName().toString();
      Set<String> folders = users.getOrDefault(name.substring(0, name.indexOf('.')), Set.of());
      assertThat(path)
          .isEqualTo((folders.size() == 1 ? folders.iterator().next() : "shared") + "/" + name);
    }
  }

  @Test
  void everyBlockIsUsedByARunbook() {
    Set<String> used = new HashSet<>();
    Library.load(List.of(), StandardCatalogue.get())
        .runbooks()
        .values()
        .forEach(runbook -> runbook.uses().forEach(use -> used.add(use.id())));

    assertThat(definitions())
        .map(file -> file.content().lines().findFirst().orElseThrow())
        .filteredOn(head -> head.startsWith("block: "))
        .isNotEmpty()
        .allMatch(head -> used.contains(head.substring("block: ".length())));
  }

  private static List<SourceText> definitions() {
    return ShippedFiles.all().stream().filter(file -> !file.file().endsWith(".ja.yaml")).toList();
  }

  @Test
  void eachIsNamedAfterItsIdAndTranslated() {
    List<String> names = ShippedFiles.all().stream().map(SourceText::file).toList();
    for (SourceText file : definitions()) {
      String id = file.file().replaceAll("^shipped:|\\.yaml$", "");
      assertThat(file.content())
          .containsPattern("(?m)^(runbook|block|guard|skeleton): " + id + "\\s");
      assertThat(names).containsOnlyOnce(file.file(), "shipped:" + id + ".ja.yaml");
    }
  }

  /** An empty list would be shown as {@code []}. {@code listed(…, "none")} says it in a word. */
  @Test
  void noTextShowsBracketsOrAQuestionMarkInPlaceOfWords() {
    for (SourceText file : ShippedFiles.all()) {
      assertThat(file.content().lines())
          .as(file.file())
          .noneMatch(line -> line.contains("[${") || line.contains("orValue(\"?\")}"));
    }
  }

  /**
   * Words go into {@code translated(…)}, and their Japanese into the table of the Japanese file. A
   * line with a pattern for Japanese text ends with a comment that says so.
   */
  @Test
  void noEnglishFileHoldsJapanese() {
    Pattern japanese = Pattern.compile("[\\p{IsHiragana}\\p{IsKatakana}\\p{IsHan}、。（）「」]");
    for (SourceText file : definitions()) {
      assertThat(file.content().lines().filter(japanese.asPredicate()))
          .as(file.file())
          .allMatch(line -> line.endsWith("# matches Japanese input"));
    }
  }

  @Test
  void noTwoHaveTheSameTenLines() {
    Map<List<String>, String> seen = new HashMap<>();
    for (SourceText file : definitions()) {
      List<String> lines =
          file.content().lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
      for (int i = 0; i + 10 <= lines.size(); i++) {
        List<String> ten = lines.subList(i, i + 10);
        assertThat(seen.computeIfAbsent(ten, _ -> file.file()))
            .as("%s", ten)
            .isEqualTo(file.file());
      }
    }
  }

  private static Library configured(Path folder, String yaml) throws IOException {
    Path file = Files.writeString(folder.resolve("tasuki.yml"), yaml);
    return Library.load(
        ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow());
  }

  @Test
  void theConfigurationChoosesByIdAndByFolder(@TempDir Path folder) throws IOException {
    assertThat(configured(folder, "shipped: []").runbooks()).isEmpty();
    assertThat(configured(folder, "shipped: [node-replace]").runbooks())
        .containsOnlyKeys("node-replace");
    assertThat(configured(folder, "shipped: [nodes]").runbooks().keySet())
        .isEqualTo(configured(folder, "shipped: [node]").runbooks().keySet())
        .isNotEmpty()
        .allMatch(id -> "nodes".equals(ShippedFiles.folders().get(id)));
    assertThat(configured(folder, "shipped: [node-replac]").problems())
        .extracting(Problem::hint)
        .containsExactly(Optional.of("did you mean \"node-replace\"?"));
  }

  @Test
  void aShippedRunbookIsCheckedAgainWhenAFileHidesWhatItUses(@TempDir Path folder)
      throws IOException {
    Files.writeString(
        folder.resolve("mine.yaml"),
        "guard: node-not-ready\nreplaces: shipped\nsteps: [{ assert: target.name != '', message: No. }]");

    Library library = configured(folder, "runbooks: [.]\nshipped: [node-replace]");

    assertThat(library.runbooks()).isEmpty();
    assertThat(library.problems()).allMatch(problem -> Library.isShipped(problem.place().file()));
    assertThat(library.problems())
        .anyMatch(problem -> problem.hint().orElse("").contains("rename yours"));
  }

  @Test
  void aRunbookStaysWhenOneThatItOnlyProposesHasErrors(@TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("a.yaml"),
        "runbook: a\n"
            + HEAD
            + "steps: [{ finish: { outcome: handed-over, message: M, next: b } }]");
    Files.writeString(
        folder.resolve("b.yaml"), "runbook: b\n" + HEAD + "steps: [{ action: none }]");

    assertThat(configured(folder, "runbooks: [.]\nshipped: []").runbooks()).containsOnlyKeys("a");
  }

  @Test
  void aMisspelledIdLeadsToTheShippedOne() {
    SourceText file =
        new SourceText("a.yaml", "runbook: a\n" + HEAD + "steps: [{ run: node-replac }]");

    assertThat(SingleFiles.check(List.of(file), List.of(), Optional.empty()))
        .extracting(Problem::hint)
        .contains(Optional.of("did you mean \"node-replace\"?"));
  }
}
