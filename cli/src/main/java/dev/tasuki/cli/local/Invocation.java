package dev.tasuki.cli.local;

import dev.tasuki.cli.ShellWord;
import dev.tasuki.runs.start.Mode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * What makes two commands the same. Defaults such as the current context are no part of it, so a
 * run continues on its own target after they have changed.
 *
 * @param file absolute
 * @param typedFile as it was typed
 * @param files the paths of {@code --file}. A run keeps the content that it began with
 * @param options those of {@link TargetOptions}
 * @param state the state folder, if it was named
 */
record Invocation(
    String file,
    String typedFile,
    Mode mode,
    SortedMap<String, String> parameters,
    SortedMap<String, String> files,
    SortedMap<String, String> options,
    Optional<String> state) {

  boolean executes() {
    return mode == Mode.EXECUTE;
  }

  /**
   * With a named state folder, the file may lie elsewhere. {@link TypedProject} says whose it is.
   */
  boolean repeats(Invocation earlier) {
    boolean sameFile =
        file.equals(earlier.file) || (state.isPresent() && typedFile.equals(earlier.typedFile));
    return sameFile
        && mode == earlier.mode
        && parameters.equals(earlier.parameters)
        && files.equals(earlier.files)
        && options.equals(earlier.options);
  }

  /** The command, for a shell in this directory. */
  String commandLine(Path directory) {
    boolean here = directory.resolve(typedFile).normalize().toString().equals(file);
    List<String> words = new ArrayList<>(List.of(here ? typedFile : file));
    parameters.forEach((name, value) -> words.addAll(List.of("-p", name + "=" + value)));
    files.forEach((name, path) -> words.addAll(List.of("--file", name + "=" + path)));
    options.forEach((name, value) -> words.addAll(List.of(name, value)));
    words.addAll(List.of("--mode", mode.word()));
    state.ifPresent(folder -> words.addAll(List.of("--state", folder)));
    return "./tasuki run " + words.stream().map(ShellWord::of).collect(Collectors.joining(" "));
  }
}
