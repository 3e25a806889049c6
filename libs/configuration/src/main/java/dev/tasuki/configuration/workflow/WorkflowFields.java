package dev.tasuki.configuration.workflow;

import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.yaml.YamlNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the typed inputs and outputs of a workflow, such as {@code ids: optional list of int}. */
final class WorkflowFields {
  private static final int LONGEST_TYPE = 100;
  private static final Map<String, ValueType> SIMPLE =
      Map.of(
          "string",
          new ValueType.Text(),
          "int",
          new ValueType.Int(),
          "number",
          new ValueType.Real(),
          "bool",
          new ValueType.Bool(),
          "duration",
          new ValueType.Span(),
          "timestamp",
          new ValueType.Moment(),
          "json",
          new ValueType.Dyn());
  private static final Binder.ValueForm<String> NAME =
      ValueForms.matching(
          "[A-Za-z][A-Za-z0-9_]{0,62}",
          Text.of("workflows.noun.field"),
          Text.of("write.two-examples", "queueName", "queue_name"));

  private WorkflowFields() {}

  /** The fields are sorted by name, because Helm and other tools reorder the keys of a mapping. */
  static List<ContractSchema.Input> read(Binder in, String key) {
    return List.copyOf(in.entries(key, entry -> field(entry, in)).values());
  }

  private static Optional<ContractSchema.Input> field(YamlNode.Entry entry, Binder in) {
    if (!(entry.value() instanceof YamlNode.Scalar written)) {
      in.refuse(
          entry.key().place(),
          Text.of("workflows.type-missing", entry.name()),
          Text.of("workflows.type.hint"));
      return Optional.empty();
    }
    return NAME.read(entry.key(), in)
        .flatMap(name -> type(written, in).map(type -> DeclaredAction.field(name, type)));
  }

  static Optional<ValueType> type(YamlNode.Scalar written, Binder in) {
    String text = written.text();
    if (text.endsWith("secret")) {
      in.refuse(written.place(), Text.of("workflows.secret"), Text.of("workflows.secret.hint"));
      return Optional.empty();
    }
    return after("optional ", text)
        .<ValueType>map(ValueType.Maybe::new)
        .or(() -> parse(text))
        .or(() -> in.isNo(written, Text.of("workflows.noun.type"), Text.of("workflows.type.hint")));
  }

  private static Optional<ValueType> parse(String text) {
    return Optional.ofNullable(SIMPLE.get(text))
        .or(() -> after("list of ", text).map(ValueType.Listing::new))
        .or(() -> after("map of ", text).map(ValueType.Mapping::new));
  }

  private static Optional<ValueType> after(String prefix, String text) {
    return text.startsWith(prefix) && text.length() <= LONGEST_TYPE
        ? parse(text.substring(prefix.length()))
        : Optional.empty();
  }
}
