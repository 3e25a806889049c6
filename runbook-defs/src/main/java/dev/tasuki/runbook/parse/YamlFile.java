package dev.tasuki.runbook.parse;

import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import dev.tasuki.values.yaml.YamlReader;
import java.util.List;
import java.util.Optional;

/**
 * A file that has been read as YAML, and not yet as the language.
 *
 * @param root absent if it is no YAML
 */
public record YamlFile(SourceText source, Optional<YamlNode> root, List<Problem> problems) {
  public YamlFile {
    problems = List.copyOf(problems);
  }

  public static YamlFile read(SourceText source) {
    Problems problems = new Problems();
    Optional<YamlNode> root = YamlReader.read(source, problems);
    return new YamlFile(source, root, problems.sorted());
  }

  public Optional<Mapping> mapping() {
    return root.filter(Mapping.class::isInstance).map(Mapping.class::cast);
  }

  public Optional<FileKind> kind() {
    return mapping().flatMap(FileKind::key).map(FileKind::of);
  }

  public boolean is(FileKind kind) {
    return kind().equals(Optional.of(kind));
  }

  /** The value of the key that sets the file's kind: an id, or the language of a translation. */
  public Optional<String> head() {
    return mapping()
        .flatMap(FileKind::key)
        .map(key -> key.value() instanceof Scalar scalar ? scalar.text() : null);
  }

  /** The id of the runbook, block or guard that it defines. */
  public Optional<String> defines() {
    return kind()
        .filter(
            kind -> kind != FileKind.TEXTS && kind != FileKind.TEST && kind != FileKind.SKELETON)
        .flatMap(_ -> head());
  }

  /** The id of the runbook, block or guard that it translates. */
  public Optional<String> translates() {
    return kind()
        .filter(FileKind.TEXTS::equals)
        .flatMap(_ -> head())
        .flatMap(language -> ParsedTexts.id(source.file(), language));
  }

  public YamlFile with(Mapping other) {
    return new YamlFile(source, Optional.of(other), problems);
  }
}
