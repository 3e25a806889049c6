package dev.tasuki.sandbox.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.configuration.LiveSettings;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.sandbox.scenario.ScenarioFiles;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.YamlReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The file passed to {@code up --settings}, which may be a team's complete tasuki.yml. */
final class OwnSettings {
  /**
   * The sections taken from the user's file. Other sections define the sandbox's components, users
   * and targets, which must stay fakes.
   */
  private static final List<String> TAKEN =
      List.of("fixes", "masking", "outbound", "probes", "runbook-settings", "systems");

  private static final List<String> PATHS = List.of("certificate-authority", "folder");

  private final Path file;
  private Optional<String> seen = Optional.empty();

  /**
   * What the sandbox takes of the file.
   *
   * @param ignored the names of its other sections
   */
  record Sections(ObjectNode taken, List<String> ignored) {
    /** An entry of a section, such as one system, replaces the sandbox's entry of that name. */
    ObjectNode over(ObjectNode all) {
      for (Map.Entry<String, JsonNode> section : taken.deepCopy().properties()) {
        if (section.getValue() instanceof ObjectNode entries) {
          all.withObjectProperty(section.getKey()).setAll(entries);
        } else if (!section.getValue().isNull()) {
          all.set(section.getKey(), section.getValue());
        }
      }
      return all;
    }

    /** Those that a running worker or starter does not reload. */
    JsonNode needingARestart() {
      return taken.deepCopy().without(LiveSettings.RELOADED);
    }

    List<String> systems() {
      return taken.path("systems").propertyStream().map(Map.Entry::getKey).toList();
    }
  }

  OwnSettings(Path file) {
    this.file = file.toAbsolutePath().normalize();
  }

  Path file() {
    return file;
  }

  boolean hasChanged() {
    return !SourceText.read(file, new Problems()).map(SourceText::content).equals(seen);
  }

  /** Throws {@code CONFIGURATION_INVALID} unless the file is a mapping in YAML. */
  Sections read(Locale language) {
    Problems problems = new Problems();
    Optional<SourceText> text = SourceText.read(file, problems);
    seen = text.map(SourceText::content);
    ObjectNode all =
        (ObjectNode)
            text.flatMap(it -> YamlReader.read(it, problems))
                .filter(
                    root ->
                        MappingReader.of(root, Text.literal("tasuki.yml"), problems).isPresent())
                .filter(
                    _ ->
                        problems.sorted().stream()
                            .noneMatch(one -> one.severity() == Severity.ERROR))
                .map(ScenarioFiles::tree)
                .orElseThrow(
                    () ->
                        new RunbookException(
                            RunbookError.CONFIGURATION_INVALID,
                            Text.literal(
                                "\n"
                                    + new Loaded(Optional.empty(), problems.sorted(), text)
                                        .text(language))));
    List<String> ignored =
        all.propertyStream().map(Map.Entry::getKey).filter(key -> !TAKEN.contains(key)).toList();
    all.path("systems").forEach(this::resolvePaths);
    resolvePaths(all.path("outbound"));
    all.path("probes").findParents("certificate-authority").forEach(this::resolvePaths);
    return new Sections(all.retain(TAKEN), ignored);
  }

  /** Resolves paths against the user's settings file instead of the sandbox's. */
  private void resolvePaths(JsonNode settings) {
    for (String key : PATHS) {
      if (settings instanceof ObjectNode mapping && mapping.path(key).isTextual()) {
        mapping.put(key, file.resolveSibling(mapping.get(key).asText()).toString());
      }
    }
  }
}
