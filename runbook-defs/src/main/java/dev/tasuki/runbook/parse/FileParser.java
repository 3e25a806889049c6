package dev.tasuki.runbook.parse;

import dev.tasuki.catalogue.aws.operation.AwsSpelling;
import dev.tasuki.runbook.parse.shortform.ShortForms;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads a file of the language, whatever it is; every mistake is a problem, none stops it. */
public final class FileParser {
  private FileParser() {}

  /** The file as far as it can be read; empty with problems if it is none of the language. */
  public static Optional<ParsedFile> parse(SourceText source, Problems problems) {
    YamlFile file = ShortForms.expanded(YamlFile.read(source));
    return parse(Limits.of(List.of(file), Map.of()).filled(file), problems);
  }

  /** The same for a file whose limits are {@link Limits#filled filled} in. */
  public static Optional<ParsedFile> parse(YamlFile file, Problems problems) {
    problems.addAll(file.problems());
    return file.root().flatMap(root -> parse(file.source().file(), root, problems));
  }

  private static Optional<ParsedFile> parse(String file, YamlNode root, Problems problems) {
    Optional<MappingReader> reader = MappingReader.of(root, Text.of("subject.file"), problems);
    if (reader.isEmpty() || !(root instanceof Mapping map)) {
      return Optional.empty();
    }
    Optional<Entry> key = FileKind.key(map);
    if (key.isEmpty()) {
      problems.add(noKind(map));
      return Optional.empty();
    }
    checkFirst(map, key.get(), problems);
    return switch (FileKind.of(key.get())) {
      case RUNBOOK ->
          Optional.of(
              new ParsedFile.Body(
                  RunbookParser.parse(file, AwsSpelling.inCalls(map, problems), problems)));
      case BLOCK ->
          Optional.of(
              new ParsedFile.Body(
                  PartParser.parse(
                      FileKind.BLOCK, file, AwsSpelling.inCalls(map, problems), problems)));
      case GUARD ->
          Optional.of(
              new ParsedFile.Body(
                  PartParser.parse(
                      FileKind.GUARD, file, AwsSpelling.inCalls(map, problems), problems)));
      // Its steps are parsed in the runbooks that extend it.
      case SKELETON -> Optional.empty();
      case TEXTS -> Optional.of(new ParsedFile.Texts(TextsParser.parse(file, map, problems)));
      case TEST ->
          key.get().value() instanceof Scalar id
              ? Optional.of(new ParsedFile.Test(file, id, map))
              : noId(key.get(), problems);
    };
  }

  private static void checkFirst(Mapping map, Entry key, Problems problems) {
    if (!map.entries().getFirst().name().equals(key.name())) {
      problems.error(
          RunbookError.KEY_MISPLACED,
          key.key().place(),
          Text.of("file.kind-not-first", key.name()),
          Text.of("file.kind-not-first.hint"));
    }
  }

  private static Optional<ParsedFile> noId(Entry key, Problems problems) {
    problems.add(
        MappingReader.wrongKind(
            Text.of("subject.quoted", "test"), key.value(), Text.of("expected.tested")));
    return Optional.empty();
  }

  private static Problem noKind(Mapping map) {
    Entry first = map.entries().getFirst();
    Problem problem =
        Problem.error(
            RunbookError.KEY_MISSING,
            first.key().place(),
            Text.of("file.kind-unknown", first.name(), String.join(", ", FileKind.words())));
    return problem.withHint(
        NearestName.of(first.name(), FileKind.words())
            .map(NearestName::proposal)
            .orElse(Text.of("file.kind-unknown.hint")));
  }
}
