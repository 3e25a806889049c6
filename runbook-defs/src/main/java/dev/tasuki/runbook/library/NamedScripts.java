package dev.tasuki.runbook.library;

import dev.tasuki.runbook.parse.YamlFile;
import dev.tasuki.runbook.script.LiteralInputs;
import dev.tasuki.values.yaml.SourceText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Finds the script files that runbooks name, by loading the runbooks. */
final class NamedScripts {
  /**
   * A script file.
   *
   * @param by the file that names it
   * @param path relative to the folder of that file
   * @param text empty if it cannot be read, which a check of the runbook reports
   */
  record Named(SourceText by, String path, Optional<String> text) {}

  private NamedScripts() {}

  static List<Named> in(Collection<SourceText> sources) {
    List<Named> named = new ArrayList<>();
    List<YamlFile> files =
        sources.stream().map(source -> YamlFile.read(recording(source, named))).toList();
    var _ = LiteralInputs.loaded(List.of(files));
    return named;
  }

  private static SourceText recording(SourceText source, List<Named> named) {
    return source.with((path, problems) -> {
      Optional<String> text = source.beside().read(path, problems);
      named.add(new Named(source, path, text));
      return text;
    });
  }
}
