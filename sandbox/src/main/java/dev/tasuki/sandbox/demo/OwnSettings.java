package dev.tasuki.sandbox.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.tasuki.configuration.LiveSettings;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.sandbox.scenario.ScenarioFiles;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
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
import java.util.stream.Stream;

/** The file passed to {@code up --settings}, which may be a team's complete tasuki.yml. */
final class OwnSettings {
  /**
   * The sections taken from the user's file. Other sections define the sandbox's components, users
   * and targets, which must stay fakes.
   */
  private static final List<String> TAKEN =
      List.of(
          "fixes",
          "masking",
          "outbound",
          "plugins",
          "probes",
          "runbook-settings",
          "runners",
          "systems",
          "workflows");

  private static final String FILE = "file:";
  private static final List<String> PATHS =
      List.of("certificate", "certificate-authority", "folder", "known-hosts");

  private final Path file;
  private Optional<String> seen = Optional.empty();
  private Optional<Path> plugins = Optional.empty();
  private List<String> jarsRead = List.of();
  private List<String> jarsSeen = List.of();

  /**
   * What the sandbox takes of the file.
   *
   * @param ignored the names of its other sections
   * @param jars the name, size and time of each plug-in
   */
  record Sections(ObjectNode taken, List<String> ignored, List<String> jars) {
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
    List<Object> needingARestart() {
      return List.of(taken.deepCopy().<JsonNode>without(LiveSettings.RELOADED), jars);
    }

    /** The other kinds of runner use the sandbox's cluster and account. */
    List<String> sshRunners() {
      return taken
          .path("runners")
          .propertyStream()
          .filter(runner -> runner.getValue().has("ssh"))
          .map(Map.Entry::getKey)
          .toList();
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

  /** A changed jar counts once it looks the same twice, since a build may still be writing it. */
  boolean hasChanged() {
    List<String> before = jarsSeen;
    jarsSeen = jars();
    return (jarsSeen.equals(before) && !jarsSeen.equals(jarsRead))
        || !SourceText.read(file, new Problems()).map(SourceText::content).equals(seen);
  }

  /** Whoever loads the plug-ins reports a folder that cannot be listed. */
  private List<String> jars() {
    return plugins
        .map(folder -> folder.toFile().listFiles((_, name) -> name.endsWith(".jar")))
        .stream()
        .flatMap(Stream::of)
        .map(jar -> jar.getName() + " " + jar.length() + " " + jar.lastModified())
        .sorted()
        .toList();
  }

  /** Throws {@code CONFIGURATION_INVALID} unless the file is a mapping in YAML. */
  Sections read(Locale language) {
    Problems problems = new Problems();
    Optional<SourceText> text = SourceText.read(file, problems);
    seen = text.map(SourceText::content);
    jarsRead = jars();
    ObjectNode all =
        (ObjectNode)
            text.flatMap(it -> YamlReader.read(it, problems))
                .filter(root ->
                    MappingReader.of(root, Text.literal("tasuki.yml"), problems).isPresent())
                .filter(_ ->
                    problems.sorted().stream().noneMatch(one -> one.severity() == Severity.ERROR))
                .map(ScenarioFiles::tree)
                .orElseThrow(() ->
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
    all.path("workflows").forEach(workflow -> resolvePaths(workflow.at("/temporal/tls")));
    resolvePaths(all.path("plugins"));
    all.path("plugins").forEach(plugin -> resolveSecrets(plugin.path("secrets")));
    all.path("systems").forEach(this::resolveSecrets);
    all.path("workflows").forEach(this::resolveSecrets);

    all.path("runners").forEach(this::resolveRunner);
    plugins = Optional.ofNullable(all.at("/plugins/folder").textValue()).map(Path::of);
    jarsRead = jars();
    return new Sections(all.retain(TAKEN), ignored, jarsRead);
  }

  private void resolveRunner(JsonNode runner) {
    resolvePaths(runner.path("ssh"));
    resolvePaths(runner.at("/ssh/jump"));
    runner.path("identities").forEach(this::resolvePaths);
    resolveSecrets(runner);
  }

  private void resolveSecrets(JsonNode settings) {
    for (Map.Entry<String, JsonNode> entry : settings.properties()) {
      String value = entry.getValue().asText();
      if (value.startsWith(FILE)) {
        entry.setValue(
            TextNode.valueOf(FILE + file.resolveSibling(value.substring(FILE.length()))));
      }
      resolveSecrets(entry.getValue());
    }
  }

  /** Resolves paths against the user's settings file instead of the sandbox's. */
  private void resolvePaths(JsonNode settings) {
    for (String key : PATHS) {
      if (settings instanceof ObjectNode mapping
          && mapping.path(key).isTextual()
          && !mapping.path(key).asText().matches("(env|file):.*")) {
        mapping.put(key, file.resolveSibling(mapping.get(key).asText()).toString());
      }
    }
  }
}
