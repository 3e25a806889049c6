package dev.tasuki.runbook.library;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.check.FilesChecker;
import dev.tasuki.runbook.customise.Customised;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.runbook.parse.YamlFile;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The runbook of one file, as {@code tasuki run} takes it. Its blocks, guards and child runbooks
 * are looked up beside the file, then in the configured folders, and then among the shipped ones.
 *
 * @param runbook empty if it has errors, or if the file holds no runbook
 * @param problems of the file itself, and of its settings in tasuki.yml
 * @param copy the texts that a folder needs in order to give the same runbook, by their paths
 */
public record RunbookFile(
    SourceText source,
    Optional<CheckedRunbook> runbook,
    List<Problem> problems,
    SortedMap<String, String> copy) {

  /**
   * Checks the runbook.
   *
   * @param settings their actions and runbook settings count, but not their users or policy
   */
  public static RunbookFile of(SourceText source, TasukiConfiguration settings) {
    Path file = Path.of(source.file());
    List<List<SourceText>> layers = new ArrayList<>(layers(source, file, settings));
    List<SourceText> own = layers.stream().flatMap(List::stream).toList();
    layers.add(ShippedFiles.neededBeside(own, Customised.named(Optional.of(settings))));
    FilesChecker.Checked checked =
        FilesChecker.check(layers, settings.catalogue(), Optional.empty());
    Customised customised =
        Customised.of(checked, Optional.of(settings), ShippedFiles.folders().keySet());
    Problems problems = new Problems();
    checked.problems().stream()
        .filter(problem -> problem.place().file().equals(source.file()))
        .forEach(problems::add);
    YamlFile.read(source)
        .defines()
        .ifPresent(id -> problems.addAll(customised.problems().getOrDefault(id, List.of())));
    Optional<CheckedRunbook> runbook =
        customised.runbooks().values().stream()
            .filter(one -> one.source().file().equals(source.file()))
            .findFirst();
    return new RunbookFile(
        source,
        runbook,
        problems.sorted(),
        runbook.map(one -> copyOf(own, idsOf(one.pin()))).orElseGet(TreeMap::new));
  }

  /** The ids of a runbook and of its child runbooks. */
  public static List<String> idsOf(PinnedRunbook runbook) {
    return Stream.concat(Stream.of(runbook.definition().id()), runbook.runbooks().keySet().stream())
        .toList();
  }

  private static List<List<SourceText>> layers(
      SourceText source, Path file, TasukiConfiguration settings) {
    Set<Path> seen = new HashSet<>(Set.of(file.toAbsolutePath().normalize()));
    Predicate<SourceText> wanted =
        other ->
            RunbookFolders.kind(other).filter(kind -> kind != FileKind.TEST).isPresent()
                && seen.add(Path.of(other.file()).toAbsolutePath().normalize());
    // A file that cannot be read is reported by the step that needs it.
    Problems unreadable = new Problems();
    List<SourceText> beside =
        siblings(file).stream()
            .flatMap(sibling -> SourceText.read(sibling, unreadable).stream())
            .filter(wanted)
            .toList();
    Map<Boolean, List<SourceText>> isTranslation =
        beside.stream().collect(Collectors.partitioningBy(other -> translates(other, source)));
    return List.of(
        Stream.concat(Stream.of(source), isTranslation.getOrDefault(true, List.of()).stream())
            .toList(),
        isTranslation.getOrDefault(false, List.of()),
        RunbookFolders.read(settings.runbooks(), unreadable).stream().filter(wanted).toList());
  }

  /** Without subfolders, since the file may lie in a home folder. */
  private static List<Path> siblings(Path file) {
    try (Stream<Path> all = Files.list(file.resolveSibling(""))) {
      return all.filter(RunbookFolders::isYaml).sorted().toList();
    } catch (IOException e) {
      throw new RunbookException(
          RunbookError.FILE_UNREADABLE,
          Text.of(
              "file.unreadable", file.toAbsolutePath().resolveSibling(""), CauseText.message(e)),
          e);
    }
  }

  private static boolean translates(SourceText texts, SourceText original) {
    return Path.of(texts.file())
            .resolveSibling("")
            .equals(Path.of(original.file()).resolveSibling(""))
        && YamlFile.read(texts)
            .translates()
            .filter(YamlFile.read(original).head().orElse("")::equals)
            .isPresent();
  }

  /** Each file gets a folder of its own, with its scripts and its translations. */
  private static SortedMap<String, String> copyOf(List<SourceText> own, List<String> runbooks) {
    SortedMap<String, String> copy = new TreeMap<>();
    Set<String> taken = new HashSet<>();
    List<SourceText> translations =
        own.stream()
            .filter(source -> RunbookFolders.kind(source).equals(Optional.of(FileKind.TEXTS)))
            .toList();
    Map<SourceText, String> folders = new LinkedHashMap<>();
    for (SourceText source : own) {
      YamlFile file = YamlFile.read(source);
      String id = file.head().orElse("");
      boolean needed = file.is(FileKind.RUNBOOK) ? runbooks.contains(id) : !file.is(FileKind.TEXTS);
      if (needed && !id.isEmpty() && taken.add(file.kind() + " " + id)) {
        String folder = folders.size() + "/";
        folders.put(source, folder);
        copy.put(folder + yamlName(source), source.content());
        translations.stream()
            .filter(texts -> translates(texts, source))
            .forEach(texts -> copy.put(folder + yamlName(texts), texts.content()));
      }
    }
    for (NamedScripts.Named script : NamedScripts.in(folders.keySet())) {
      script.text().ifPresent(text -> copy.put(folders.get(script.by()) + script.path(), text));
    }
    return copy;
  }

  private static String yamlName(SourceText source) {
    String name = String.valueOf(Path.of(source.file()).getFileName());
    return RunbookFolders.isYamlName(name) ? name : name + ".yaml";
  }
}
