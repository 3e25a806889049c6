package dev.tasuki.runbook.parse;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Nothing;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads values that many keys have: inputs, named expressions, groups of members. */
public final class ValueParser {
  private ValueParser() {}

  /** Name → JSON value whose strings are templates; what has no value is left out. */
  public static SortedMap<String, Object> inputs(MappingReader reader) {
    return inputs(reader.entries("with"));
  }

  public static SortedMap<String, Object> inputs(List<Entry> entries) {
    SortedMap<String, Object> inputs = new TreeMap<>();
    entries.stream()
        .filter(entry -> !(entry.value() instanceof Nothing))
        .forEach(entry -> inputs.put(entry.name(), YamlNode.toJson(entry.value())));
    return inputs;
  }

  /**
   * Name → expression.
   *
   * @param what the names are, such as {@code the output}
   */
  public static SortedMap<String, Expression> expressions(
      FileContext file, List<Entry> entries, Text what) {
    SortedMap<String, Expression> expressions = new TreeMap<>();
    for (Entry entry : entries) {
      NameRules.checkName(entry.key(), what, file.problems);
      if (entry.value() instanceof Scalar scalar) {
        expressions.put(entry.name(), new Expression(scalar.text()));
      } else {
        file.problems.add(
            MappingReader.wrongKind(
                    Text.of("subject.quoted", entry.name()),
                    entry.value(),
                    Text.of("expected.expression"))
                .withHint(Text.of("expression.quote.hint")));
      }
    }
    return expressions;
  }

  /** Groups of members, each with its at sign. */
  public static List<String> groups(FileContext file, MappingReader reader, String key, Text what) {
    List<Scalar> groups = reader.texts(key);
    groups.forEach(group -> checkGroup(file, group, what));
    return groups.stream().map(Scalar::text).toList();
  }

  public static void checkGroup(FileContext file, Scalar group, Text what) {
    if (!group.text().matches("@(?:[a-z0-9][-a-z0-9]*|duty:[a-z][-a-z0-9]*(?::backup)?)")) {
      file.problems.error(
          RunbookError.NAME_INVALID,
          group.place(),
          Text.of("group.wrong-name", what, group.text()),
          Text.of("group.wrong-name.hint"));
    }
  }

  public static boolean isTemplate(String text) {
    TemplateText template = TemplateText.parse(text);
    return template.flaw().isPresent() || template.literal().isEmpty();
  }
}
