package dev.tasuki.runbook.parse.step;

import dev.tasuki.runbook.definition.FormField;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.parse.FileContext;
import dev.tasuki.runbook.parse.NameRules;
import dev.tasuki.runbook.parse.ParameterParser;
import dev.tasuki.runbook.parse.ValueParser;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the {@code fields} of a form: parameters whose default and choices may be templates. */
final class FormParser {
  private final FileContext file;

  FormParser(FileContext file) {
    this.file = file;
  }

  List<FormField> fields(List<Entry> entries) {
    List<FormField> fields = new ArrayList<>();
    for (Entry entry : entries) {
      NameRules.checkName(entry.key(), Text.of("subject.field"), file.problems);
      MappingReader.of(entry.value(), Text.of("subject.field.named", entry.name()), file.problems)
          .flatMap(reader -> field(entry.name(), reader))
          .ifPresent(field -> {
            file.sources.put(field, entry.value());
            fields.add(field);
          });
    }
    return fields;
  }

  private Optional<FormField> field(String name, MappingReader reader) {
    Optional<Template> preset = template(reader, "default");
    Optional<Template> choices = template(reader, "choices");
    Optional<Parameter> parameter =
        new ParameterParser(file)
            .parameter(
                name,
                Optional.empty(),
                reader,
                preset.isPresent() ? Optional.empty() : reader.find("default"),
                choices.isPresent() ? List.of() : reader.list("choices"));
    if (parameter.filter(read -> read.type() == ParameterType.FILE).isPresent()) {
      file.problems.error(
          RunbookError.VALUE_OUT_OF_BOUNDS,
          reader.keyPlace("type"),
          Text.of("parameter.file.in-form"));
    }
    return parameter.map(read -> new FormField(read, preset, choices));
  }

  private static Optional<Template> template(MappingReader reader, String key) {
    Optional<YamlNode> node = reader.find(key);
    return node.isPresent()
            && node.get() instanceof Scalar scalar
            && ValueParser.isTemplate(scalar.text())
        ? Optional.of(new Template(scalar.text()))
        : Optional.empty();
  }
}
