package dev.tasuki.catalogue.answer;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.ContractSchema;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Checks the fields of a test's answer for their bounds, their words, and what is masked. */
final class ScriptedFields {
  /** The paths of an action's masked fields, and the mask that its handler applies to them. */
  record Masked(Set<String> paths, UnaryOperator<String> mask) {
    static Masked texts(String... paths) {
      return new Masked(Set.of(paths), Masks::over);
    }

    static Masked cells(String path) {
      return new Masked(Set.of(path), Masks::overField);
    }
  }

  /** The fields whose texts pass through {@link Masks}, by action. */
  static final Map<String, Masked> MASKED =
      Map.ofEntries(
          Map.entry("aws.athena.query", Masked.cells("rows")),
          Map.entry("aws.logs.query", Masked.cells("rows")),
          Map.entry("aws.ssm.run-automation", Masked.texts("outputs", "failure")),
          Map.entry("aws.ssm.run-command", Masked.texts("instances.output")),
          Map.entry("helm.history", Masked.texts("text")),
          Map.entry("helm.rollback", Masked.texts("text")),
          Map.entry("http.probe", Masked.texts("body", "location", "error")),
          Map.entry("kubernetes.exec", Masked.texts("output.text", "errors.text")),
          Map.entry("kubernetes.workload", Masked.texts("fault.message")),
          Map.entry("kubernetes.logs", Masked.texts("containers.text")),
          Map.entry("kubernetes.netcheck", Masked.texts("results.text")),
          Map.entry("kubernetes.node-logs", Masked.texts("message")),
          Map.entry("kubernetes.run-job", Masked.texts("log.text")),
          Map.entry("script.preview", Masked.texts("summary", "losses", "text")),
          Map.entry("script.read", Masked.texts("stdout", "stderr")),
          Map.entry("script.run", Masked.texts("stdout", "stderr")),
          Map.entry("sql.probe", Masked.texts("rows", "error")),
          Map.entry("tcp.probe", Masked.texts("error")),
          Map.entry("tls.inspect", Masked.texts("error")));

  private static final Pattern INDEX = Pattern.compile("\\[\\d+]");
  private static final Predicate<String> NUMBER = Pattern.compile("\\d+").asMatchPredicate();

  private final String action;
  private final Masked masked;
  private final Refusals refusals;

  ScriptedFields(String action, Refusals refusals) {
    this.action = action;
    this.masked = MASKED.getOrDefault(action, Masked.texts());
    this.refusals = refusals;
  }

  void check(String path, List<ContractSchema.Output> fields, JsonNode record) {
    for (ContractSchema.Output field : fields) {
      JsonNode value = record.path(field.name());
      String at = Refusals.at(path, field.name());
      bounds(at, field, value);
      words(at, field, value);
      if (!masked.paths().isEmpty() && masked.paths().contains(INDEX.matcher(at).replaceAll(""))) {
        masks(at, value);
      }
      if (value.isArray()) {
        for (int i = 0; i < value.size(); i++) {
          check(at + "[" + i + "]", field.fields(), value.get(i));
        }
      } else if (value.isObject()) {
        check(at, field.fields(), value);
      }
    }
  }

  private void bounds(String path, ContractSchema.Output field, JsonNode value) {
    long most = field.max().filter(NUMBER).map(Long::valueOf).orElse(-1L);
    long length = value.isTextual() ? value.asText().codePoints().count() : value.size();
    if (most >= 0 && length > most) {
      if (value.isTextual()) {
        refusals.tooLong(path, length, most);
      } else {
        refusals.tooMany(path, length, most);
      }
    }
  }

  /**
   * AWS actions are not checked, because AWS returns enum values that its models lack or spell
   * differently.
   */
  private void words(String path, ContractSchema.Output field, JsonNode value) {
    if (value.isTextual()
        && !value.asText().isEmpty()
        && !action.startsWith("aws.")
        && !field.words().isEmpty()
        && !field.words().contains(value.asText())) {
      refusals.otherWord(path, String.join(", ", field.words()));
    }
  }

  private void masks(String path, JsonNode value) {
    if (value.isTextual()) {
      String text = value.asText();
      String shown = masked.mask().apply(text);
      if (!shown.equals(text)) {
        refusals.rewritten(path, text, shown);
      }
    }
    value.forEachEntry((name, item) -> masks(Refusals.at(path, name), item));
    for (int i = 0; value.isArray() && i < value.size(); i++) {
      masks(path + "[" + i + "]", value.get(i));
    }
  }
}
