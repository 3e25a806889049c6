package dev.tasuki.runbook.parse;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.runbook.parameter.ParameterReading;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.TypedJson;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the {@code parameters} of a runbook. */
public final class ParameterParser {
  private final FileContext file;

  public ParameterParser(FileContext file) {
    this.file = file;
  }

  List<Parameter> parameters(List<Entry> entries) {
    List<Parameter> parameters = new ArrayList<>();
    Set<String> taken = new HashSet<>(entries.stream().map(Entry::name).toList());
    for (Entry entry : entries) {
      NameRules.checkName(entry.key(), Text.of("subject.parameter"), file.problems);
      Optional<Parameter> parameter =
          MappingReader.of(
                  entry.value(), Text.of("subject.parameter.named", entry.name()), file.problems)
              .flatMap(reader ->
                  parameter(
                      entry.name(),
                      formerly(reader, taken),
                      reader,
                      reader.find("default"),
                      reader.list("choices")));
      if (parameter.isPresent()) {
        file.sources.put(parameter.get(), entry.value());
        parameters.add(parameter.get());
      } else {
        file.broken.add(entry.name());
      }
    }
    return parameters;
  }

  private Optional<String> formerly(MappingReader reader, Set<String> taken) {
    Optional<YamlNode.Scalar> former =
        reader
            .scalar("formerly")
            .filter(name -> NameRules.checkName(name, Text.of("subject.parameter"), file.problems));
    if (former.isPresent() && !taken.add(former.get().text())) {
      file.problems.error(
          RunbookError.NAME_REPEATED,
          former.get().place(),
          Text.of("parameter.former-name-taken", former.get().text()));
      return Optional.empty();
    }
    return former.map(YamlNode.Scalar::text);
  }

  /**
   * Reads one parameter.
   *
   * @param preset its default, where that is written out
   * @param choices its choices, where they are written out
   */
  public Optional<Parameter> parameter(
      String name,
      Optional<String> formerly,
      MappingReader reader,
      Optional<YamlNode> preset,
      List<YamlNode> choices) {
    Optional<ParameterType> type =
        reader.require("type").flatMap(value -> reader.word("type", Keywords.TYPES));
    Optional<ParameterType> of = reader.word("of", Keywords.TYPES);
    Optional<String> description = reader.text("description");
    boolean optional = reader.bool("optional").orElse(false);
    Optional<String> pattern = pattern(reader);
    Optional<YamlNode> min = reader.find("min");
    Optional<YamlNode> max = reader.find("max");
    reader.done();
    if (type.isEmpty()) {
      return Optional.empty();
    }
    checkOf(reader, type.get(), of);
    if (type.get() == ParameterType.FILE && (preset.isPresent() || !choices.isEmpty())) {
      file.problems.error(
          RunbookError.KEY_MISPLACED,
          reader.keyPlace(preset.isPresent() ? "default" : "choices"),
          Text.of("parameter.file.preset"));
      return Optional.empty();
    }
    // tasuki.yml may give an optional parameter a default; expressions still see an optional.
    if (optional
        && reader
            .find("default")
            .filter(node -> node.place().file().equals(file.sources.file()))
            .isPresent()) {
      file.problems.error(
          RunbookError.KEY_MISPLACED,
          reader.keyPlace("optional"),
          Text.of("parameter.optional-with-default", name),
          Text.of("parameter.optional-with-default.hint"));
    }
    Parameter free =
        new Parameter(
            name,
            type.get(),
            of,
            description,
            optional,
            Optional.empty(),
            List.of(),
            pattern,
            min.flatMap(node -> bound("min", type.get(), node)),
            max.flatMap(node -> bound("max", type.get(), node)),
            formerly);
    List<Object> allowed = new ArrayList<>();
    // The choices of a list are those of its items.
    Parameter item =
        type.get() != ParameterType.LIST
            ? free
            : new Parameter(
                name,
                of.orElse(ParameterType.STRING),
                Optional.empty(),
                description,
                optional,
                Optional.empty(),
                List.of(),
                pattern,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    choices.forEach(node -> value(Text.of("subject.choice"), item, node).ifPresent(allowed::add));
    Parameter chosen = free.withValues(Optional.empty(), allowed);
    return Optional.of(
        chosen.withValues(
            preset.flatMap(node -> value(Text.of("subject.default"), chosen, node)), allowed));
  }

  private void checkOf(MappingReader reader, ParameterType type, Optional<ParameterType> of) {
    if (of.isPresent() && type != ParameterType.LIST) {
      file.problems.error(
          RunbookError.KEY_MISPLACED,
          reader.keyPlace("of"),
          Text.of("parameter.of-without-list", type.word()));
    }
    if (of.filter(ParameterType.FILE::equals).isPresent()) {
      file.problems.error(
          RunbookError.VALUE_OUT_OF_BOUNDS, reader.keyPlace("of"), Text.of("parameter.file.list"));
    }
    if (of.filter(ParameterType.LIST::equals).isPresent()) {
      file.problems.error(
          RunbookError.VALUE_OUT_OF_BOUNDS,
          reader.keyPlace("of"),
          Text.of("parameter.nested-list"));
    }
  }

  private Optional<String> pattern(MappingReader reader) {
    return reader
        .scalar("pattern")
        .flatMap(scalar -> {
          try {
            return Optional.of(Pattern.compile(scalar.text()).pattern());
          } catch (PatternSyntaxException e) {
            file.problems.error(
                RunbookError.VALUE_OUT_OF_BOUNDS,
                scalar.place(),
                Text.of("parameter.invalid-pattern", scalar.text(), e.getDescription()));
            return Optional.empty();
          }
        });
  }

  /**
   * Parses a bound. For a number or duration it has the parameter's type; otherwise it is an
   * integer.
   */
  private Optional<Object> bound(String key, ParameterType type, YamlNode node) {
    ParameterType kind =
        switch (type) {
          case DURATION, NUMBER -> type;
          default -> ParameterType.INT;
        };
    return switch (ParameterReading.scalar(kind, YamlNode.toJson(node))) {
      case ParameterReading.Good good -> Optional.of(good.json());
      case ParameterReading.Bad bad -> {
        file.problems.add(wrong(Text.of("subject.quoted", key), node, bad.expected()));
        yield Optional.empty();
      }
    };
  }

  private Optional<Object> value(Text what, Parameter parameter, YamlNode node) {
    if (node instanceof YamlNode.Scalar scalar && ValueParser.isTemplate(scalar.text())) {
      file.problems.error(
          RunbookError.TEMPLATE_INVALID,
          node.place(),
          Text.of("parameter.template", what, scalar.text()),
          Text.of("parameter.template.hint"));
      return Optional.empty();
    }
    return switch (ParameterReading.of(
        parameter, TypedJson.of(node, ParameterReading.typeOf(parameter)))) {
      case ParameterReading.Good good -> Optional.of(good.json());
      case ParameterReading.Bad bad -> {
        file.problems.add(wrong(what, node, bad.expected()));
        yield Optional.empty();
      }
    };
  }

  private static Problem wrong(Text what, YamlNode node, Text expected) {
    return Problem.error(
        RunbookError.VALUE_OUT_OF_BOUNDS,
        node.place(),
        Text.of(
            "value.unexpected",
            what,
            node instanceof YamlNode.Scalar scalar ? scalar.text() : YamlNode.toJson(node),
            expected));
  }
}
