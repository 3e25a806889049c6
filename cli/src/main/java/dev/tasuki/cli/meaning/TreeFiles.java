package dev.tasuki.cli.meaning;

import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.library.RunbookFiles;
import dev.tasuki.runbook.library.RunbookFolders;
import dev.tasuki.runbook.parse.YamlFile;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads runbooks from the working tree, or from the same places in the copy of the base.
 *
 * @param root of the working tree
 * @param tree the same, or the copy
 */
record TreeFiles(TerminalCommand command, Path root, Path tree) {
  /** The place in this tree; empty if the path is outside the repository. */
  Optional<Path> counterpart(Path path) throws IOException {
    Path real = Files.exists(path) ? path.toRealPath() : path.toAbsolutePath().normalize();
    if (real.startsWith(tree)) {
      return Optional.of(real);
    }
    return real.startsWith(root)
        ? Optional.of(tree.resolve(root.relativize(real)))
        : Optional.empty();
  }

  /**
   * Reads the folder, or else what a starter would load. Without either, it reads the whole tree. A
   * folder that this tree lacks has no files.
   */
  RunbookFiles read(Optional<Path> folder, Optional<TasukiConfiguration> configuration)
      throws IOException {
    List<Path> configured = configuration.map(this::folders).orElse(List.of());
    boolean searched =
        folder.isPresent()
            || configured.isEmpty()
            || configuration.flatMap(TasukiConfiguration::branch).isPresent();
    List<Path> folders = new ArrayList<>();
    for (Path wanted :
        folder.map(List::of).orElse(configured.isEmpty() ? List.of(tree) : configured)) {
      folders.add(
          counterpart(wanted).orElseThrow(() -> command.wrongUsage("meaning.outside", wanted)));
    }
    // The folder may use blocks and guards of the configured ones.
    if (folder.isPresent()) {
      for (Path other : configured) {
        counterpart(other).ifPresent(folders::add);
      }
    }
    Problems problems = new Problems();
    Map<String, SourceText> sources = new LinkedHashMap<>();
    for (SourceText source :
        RunbookFolders.read(folders.stream().filter(Files::exists).toList(), problems)) {
      if (!isHidden(source)
          && (!searched || RunbookFolders.isOfTheLanguage(source) || namesRunbook(source))) {
        sources.putIfAbsent(source.file(), source);
      }
    }
    return RunbookFiles.of(List.copyOf(sources.values()), problems);
  }

  /** Whether a file of the working tree is another one in this tree, or is missing there. */
  boolean differsAt(Path file) throws IOException {
    Optional<Path> here = counterpart(file);
    return here.isPresent()
        && Files.exists(file)
        && (!Files.exists(here.get()) || Files.mismatch(file, here.get()) >= 0);
  }

  /** Jars are usually built or downloaded, so the base has only those of the working tree. */
  void lendPlugins(TasukiConfiguration ofBase) throws IOException {
    Optional<Path> missing =
        ofBase
            .ownActions()
            .folder()
            .filter(it -> it.startsWith(tree) && !Files.exists(it, LinkOption.NOFOLLOW_LINKS));
    if (missing.isPresent()) {
      Files.createDirectories(missing.get().resolveSibling(""));
      Files.createSymbolicLink(missing.get(), root.resolve(tree.relativize(missing.get())));
    }
  }

  private List<Path> folders(TasukiConfiguration configuration) {
    return configuration
        .branch()
        .map(branch -> branch.folders().stream().map(tree::resolve).toList())
        .orElse(configuration.runbooks());
  }

  private static boolean namesRunbook(SourceText source) {
    return YamlFile.read(source).kind().isPresent();
  }

  /** The state of local runs and of the sandbox. */
  private boolean isHidden(SourceText source) {
    return Path.of(source.file()).startsWith(tree.resolve(".tasuki"));
  }
}
