package dev.tasuki.runbook.library;

import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.FilesBeside;
import dev.tasuki.values.yaml.PackedFolder;
import dev.tasuki.values.yaml.SourceText;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The files of folders that a bundle takes: the same that are loaded from folders, without those
 * that are not of the language.
 *
 * @param files by their path in the bundle: relative to the folder, and beginning with its name
 *     where there are several; each under the name that users know it by
 * @param scripts the script files that these name, likewise
 */
public record BundledFiles(
    SortedMap<String, SourceText> files, SortedMap<String, SourceText> scripts) {
  public BundledFiles {
    scripts = Collections.unmodifiableSortedMap(new TreeMap<>(scripts));
    files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
  }

  /**
   * Collects them.
   *
   * @param problems of files and folders that cannot be read
   * @throws RunbookException {@code BUNDLE_REFUSED} where a file leads outside of its folder, or
   *     two have one path
   */
  public static BundledFiles of(List<Path> folders, Problems problems) {
    SortedMap<String, SourceText> files = new TreeMap<>();
    for (Path folder : folders) {
      String before =
          folders.size() == 1 ? "" : folder.toAbsolutePath().normalize().getFileName() + "/";
      for (Path file : RunbookFolders.files(folder, problems)) {
        stayInside(folder, file);
        String path = before + folder.relativize(file).toString().replace(File.separatorChar, '/');
        SourceText.read(file, problems)
            .filter(RunbookFolders::isOfTheLanguage)
            .ifPresent(source -> add(files, path, source));
      }
    }
    return new BundledFiles(files, scripts(files));
  }

  private static SortedMap<String, SourceText> scripts(SortedMap<String, SourceText> files) {
    SortedMap<String, SourceText> scripts = new TreeMap<>();
    for (NamedScripts.Named script : NamedScripts.in(files.values())) {
      files.forEach((path, source) -> {
        if (source.equals(script.by()) && script.text().isPresent()) {
          String name = Path.of(source.file()).resolveSibling(script.path()).toString();
          SourceText text = new SourceText(name, script.text().get());
          String packed = FilesBeside.sibling(path, script.path());
          if (!text.equals(scripts.get(packed))) {
            add(scripts, packed, text);
          }
        }
      });
    }
    return scripts;
  }

  /** Where all of them were read from. */
  public List<Path> origins() {
    return Stream.concat(files.values().stream(), scripts.values().stream())
        .flatMap(BundledFiles::origins)
        .toList();
  }

  private static Stream<Path> origins(SourceText source) {
    if (!PackedFolder.isPath(source.file())) {
      return Stream.of(Path.of(source.file()));
    }
    Path folder = Path.of(PackedFolder.folderAt(source.file()));
    return new PackedFolder(source.content()).items().stream().map(it -> folder.resolve(it.path()));
  }

  /** Their texts, as a bundle has them. */
  public SortedMap<String, String> texts() {
    SortedMap<String, String> texts = new TreeMap<>();
    files.forEach((path, source) -> texts.put(path, source.content()));
    scripts.forEach((path, source) -> texts.put(path, source.content()));
    return texts;
  }

  private static void add(SortedMap<String, SourceText> files, String path, SourceText source) {
    if (files.putIfAbsent(path, source) != null) {
      throw BundleFile.refused(Text.of("bundle.same-path", path));
    }
  }

  /** Rejects a link that points outside the folder, because its target was not reviewed. */
  private static void stayInside(Path folder, Path file) {
    try {
      if (!file.toRealPath().startsWith(folder.toRealPath())) {
        throw BundleFile.refused(Text.of("bundle.outside", file, folder));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
