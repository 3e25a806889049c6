package dev.tasuki.runbook.parse;

import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the {@code limits} of a runbook, block or guard. */
final class LimitsParser {
  static final String KEY = "limits";

  private static final Set<ParameterType> TYPES =
      Set.of(ParameterType.INT, ParameterType.NUMBER, ParameterType.DURATION);

  private LimitsParser() {}

  /**
   * A limit as written. It must have a declaration or refer to another file.
   *
   * @param from the id of the file that declares it
   */
  record Written(String name, Place place, Optional<Parameter> declared, Optional<Scalar> from) {}

  static List<Written> parse(YamlFile yaml, Problems problems) {
    FileContext file = new FileContext(yaml.source().file(), yaml.kind().orElseThrow(), problems);
    return MappingReader.of(yaml.root().orElseThrow(), Text.of("subject.file"), problems)
        .orElseThrow()
        .entries(KEY)
        .stream()
        .map(entry -> limit(entry, file))
        .toList();
  }

  private static Written limit(Entry entry, FileContext file) {
    NameRules.checkName(entry.key(), Text.of("subject.limit"), file.problems);
    Optional<MappingReader> reader =
        MappingReader.of(
            entry.value(), Text.of("subject.limit.named", entry.name()), file.problems);
    Optional<Scalar> from = reader.flatMap(keys -> keys.scalar("from"));
    if (from.isPresent()) {
      reader.orElseThrow().done();
      return new Written(entry.name(), entry.key().place(), Optional.empty(), from);
    }
    return new Written(
        entry.name(),
        entry.key().place(),
        reader.flatMap(keys -> declared(entry.name(), keys, file)),
        Optional.empty());
  }

  private static Optional<Parameter> declared(String name, MappingReader keys, FileContext file) {
    Optional<Parameter> read =
        new ParameterParser(file)
            .parameter(name, Optional.empty(), keys, keys.require("default"), List.of());
    if (read.isPresent() && !TYPES.contains(read.get().type())) {
      file.problems.error(
          RunbookError.VALUE_OUT_OF_BOUNDS,
          keys.keyPlace("type"),
          Text.of("limit.wrong-type", read.get().type().word()),
          Text.of("limit.wrong-type.hint"));
      return Optional.empty();
    }
    return read.filter(parameter -> parameter.defaultValue().isPresent());
  }
}
