package dev.tasuki.runbook.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.type.FileReference;
import dev.tasuki.values.yaml.FilesBeside;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.Optional;

/**
 * Replaces each {@code { $file: NAME }} of a test by the file's reference, so that parameters,
 * answers and expectations all name files in the same way.
 */
record CaseFiles(FilesBeside beside, Problems problems) {
  private static final String KEY = "$file";

  YamlNode in(YamlNode node) {
    return switch (node) {
      case Mapping map when map.entry(KEY).isPresent() -> reference(map);
      case Mapping map ->
          new Mapping(
              map.place(),
              map.entries().stream().map(it -> new Entry(it.key(), in(it.value()))).toList());
      case Listing list -> new Listing(list.place(), list.items().stream().map(this::in).toList());
      case Scalar _, YamlNode.Nothing _ -> node;
    };
  }

  /** After an error, any file will do to prevent follow-up errors. */
  private Scalar reference(Mapping map) {
    MappingReader reader =
        MappingReader.of(map, Text.of("attachment.subject"), problems).orElseThrow();
    Optional<Scalar> name = reader.requireScalar(KEY);
    Optional<String> content = reader.scalar("content").map(Scalar::text);
    boolean secret = reader.bool("secret").orElse(false);
    reader.done();
    FileReference file =
        FileReference.of(
            name.map(Scalar::text).orElse(""),
            content.or(() -> name.flatMap(this::read)).orElse("").getBytes(UTF_8));
    String written = (secret ? file.secretInTests() : file).written();
    return map.entry(KEY).orElseThrow().key().rewritten(written, written);
  }

  private Optional<String> read(Scalar path) {
    Problems unread = new Problems();
    Optional<String> text = beside.read(path.text(), unread);
    unread
        .sorted()
        .forEach(problem ->
            problems.error(
                problem.code(), path.place(), problem.text(), Text.of("attachment.test.hint")));
    return text;
  }
}
