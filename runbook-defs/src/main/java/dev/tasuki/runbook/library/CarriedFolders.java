package dev.tasuki.runbook.library;

import dev.tasuki.runbook.script.NamedFolder;
import dev.tasuki.values.yaml.FilesBeside;
import dev.tasuki.values.yaml.SourceText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The folders that runbooks carry. What lies in them, such as a playbook, is not loaded as a file
 * of the language.
 */
final class CarriedFolders {
  private final List<String> prefixes = new ArrayList<>();

  /** Finds them among YAML files, whose paths have slashes. It reads none that is inside one. */
  CarriedFolders(Collection<String> files, Function<String, Optional<SourceText>> read) {
    Comparator<String> outerFirst = Comparator.comparingInt(file -> file.lastIndexOf('/'));
    for (String file : files.stream().sorted(outerFirst).toList()) {
      if (!contain(file)) {
        read.apply(file)
            .flatMap(NamedFolder::besideOf)
            .ifPresent(folder -> prefixes.add(FilesBeside.sibling(file, folder) + "/"));
      }
    }
  }

  boolean contain(String path) {
    return prefixes.stream().anyMatch(path::startsWith);
  }
}
