package dev.tasuki.cli.meaning;

import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.library.RunbookFiles;
import dev.tasuki.runbook.library.ShippedFiles;
import dev.tasuki.runbook.parse.YamlFile;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.YamlNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The checked runbooks of the base, or of the working tree.
 *
 * @param settings tasuki.yml as it is written; empty if there is none
 * @param errors of the team's own files and settings
 * @param replacedIds of the shipped runbooks, blocks and guards that the team's files define
 */
record Version(
    Library library,
    Optional<TasukiConfiguration> configuration,
    Map<String, Object> settings,
    List<Problem> errors,
    Set<String> replacedIds) {
  static Version of(RunbookFiles files, Optional<Loaded> loaded, Map<String, Object> settings) {
    Optional<TasukiConfiguration> configuration = loaded.flatMap(Loaded::configuration);
    Library library =
        configuration
            .map(it -> Library.load(files, it))
            .orElseGet(() -> Library.unconfigured(files.sources()));
    List<Problem> errors =
        Stream.concat(files.problems().stream(), library.problems().stream())
            .filter(problem -> problem.severity() == Severity.ERROR)
            .filter(problem -> !Library.isShipped(problem.place().file()))
            .distinct()
            .toList();
    Set<String> replaced =
        files.sources().stream()
            .flatMap(source -> YamlFile.read(source).defines().stream())
            .filter(id -> ShippedFiles.definition(id).isPresent())
            .collect(Collectors.toSet());
    return new Version(library, configuration, settings, errors, replaced);
  }

  static Map<String, Object> settingsOf(Loaded loaded) {
    return loaded
        .source()
        .flatMap(source -> YamlFile.read(source).mapping())
        .<Map<String, Object>>map(mapping -> Json.tree(YamlNode.toJson(mapping)))
        .orElse(Map.of());
  }

  /** Of the runbook as a starter with this version's tasuki.yml would pin it on the target. */
  String digest(CheckedRunbook runbook, String target) {
    TasukiConfiguration file = configuration.orElseThrow();
    return runbook
        .on(new TargetLookup(file).find(target).orElse(Target.none()))
        .pin(file.language().getLanguage())
        .digest();
  }

  List<Target> targets() {
    return configuration.map(it -> new TargetLookup(it).all()).orElse(List.of());
  }
}
