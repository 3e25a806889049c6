package dev.tasuki.runbook.library;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.FilesBeside;
import dev.tasuki.values.yaml.PackedFolder;
import dev.tasuki.values.yaml.SourceText;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A team's files with their scripts, as they were read at one moment from folders, a bundle or a
 * branch. Nothing is read again when they are checked against other settings.
 *
 * @param scripts by the name of the file that names them, and then by the path that it gives
 * @param problems of what could not be read
 */
public record RunbookFiles(
    List<SourceText> sources,
    SortedMap<String, SortedMap<String, String>> scripts,
    List<Problem> problems,
    Optional<BundleOrigin> bundle,
    Optional<BranchCommit> commit) {
  public static final RunbookFiles NONE = of(List.of(), new Problems());

  public RunbookFiles {
    sources = List.copyOf(sources);
    scripts = Collections.unmodifiableSortedMap(new TreeMap<>(scripts));
    problems = List.copyOf(problems);
  }

  /**
   * Reads the bundle or the folders that a configuration names on this machine.
   *
   * @throws RunbookException {@code BUNDLE_REFUSED}
   */
  public static RunbookFiles read(TasukiConfiguration configuration) {
    if (configuration.bundle().isPresent()) {
      return of(BundleFile.read(configuration.bundle().get(), configuration.keys().reviewing()));
    }
    Problems problems = new Problems();
    return of(RunbookFolders.read(configuration.runbooks(), problems), problems);
  }

  /** The files of a bundle that {@link BundleFile#read} has verified. */
  public static RunbookFiles of(Signed<Bundle> verified) {
    RunbookFiles files = of(verified.body().sources(), new Problems());
    BundleOrigin origin = verified.body().origin(BundleFile.signer(verified));
    return new RunbookFiles(
        files.sources, files.scripts, List.of(), Optional.of(origin), Optional.empty());
  }

  /** Reads the scripts that these files name. */
  public static RunbookFiles of(List<SourceText> sources, Problems problems) {
    List<SourceText> frozen = sources.stream().map(RunbookFiles::readingOnce).toList();
    SortedMap<String, SortedMap<String, String>> scripts = new TreeMap<>();
    for (NamedScripts.Named script : NamedScripts.in(frozen)) {
      SortedMap<String, String> ofFile =
          scripts.computeIfAbsent(script.by().file(), _ -> new TreeMap<>());
      script.text().ifPresent(text -> ofFile.put(script.path(), text));
    }
    return new RunbookFiles(frozen, scripts, problems.sorted(), Optional.empty(), Optional.empty());
  }

  private static SourceText readingOnce(SourceText source) {
    record Reading(Optional<String> text, List<Problem> problems) {}
    Map<String, Reading> readings = new ConcurrentHashMap<>();
    return source.with((path, problems) -> {
      Reading reading =
          readings.computeIfAbsent(
              path,
              _ -> {
                Problems found = new Problems();
                return new Reading(source.beside().read(path, found), found.sorted());
              });
      problems.addAll(reading.problems());
      return reading.text();
    });
  }

  public RunbookFiles at(BranchCommit where) {
    return new RunbookFiles(sources, scripts, problems, bundle, Optional.of(where));
  }

  /** What a run records of them: the commit, the bundle or both; absent for folders. */
  public Optional<String> origin() {
    if (bundle.isEmpty()) {
      return commit.map(BranchCommit::text);
    }
    return Optional.of(bundle.get().text() + commit.map(at -> ", in " + at.text()).orElse(""));
  }

  /** The carried folders, by their digests. */
  public Map<String, PackedFolder> folders() {
    Map<String, PackedFolder> folders = new HashMap<>();
    texts()
        .forEach((path, text) -> {
          if (PackedFolder.isPath(path)) {
            PackedFolder folder = new PackedFolder(text);
            folders.put(folder.digest(), folder);
          }
        });
    return folders;
  }

  /** The text of every file and script, by its name. */
  public SortedMap<String, String> texts() {
    SortedMap<String, String> texts = new TreeMap<>();
    sources.forEach(source -> texts.put(source.file(), source.content()));
    scripts.forEach((file, named) ->
        named.forEach((path, text) -> texts.put(FilesBeside.sibling(file, path), text)));
    return texts;
  }
}
