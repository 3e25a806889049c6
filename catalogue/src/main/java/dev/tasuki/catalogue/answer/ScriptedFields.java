package dev.tasuki.catalogue.answer;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.ContractSchema;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks the fields of a test's answer for their bounds, their words, and what is masked. */
final class ScriptedFields {
  /** The fields whose texts pass through {@link Masks}, by action. */
  static final Map<String, Set<String>> MASKED =
      Map.ofEntries(
          Map.entry("aws.athena.query", Set.of("rows")),
          Map.entry("aws.logs.query", Set.of("rows")),
          Map.entry("aws.ssm.run-automation", Set.of("outputs", "failure")),
          Map.entry("aws.ssm.run-command", Set.of("instances.output")),
          Map.entry("helm.history", Set.of("text")),
          Map.entry("helm.rollback", Set.of("text")),
          Map.entry("http.probe", Set.of("body", "location", "error")),
          Map.entry("kubernetes.exec", Set.of("output.text", "errors.text")),
          Map.entry("kubernetes.workload", Set.of("fault.message")),
          Map.entry("kubernetes.logs", Set.of("containers.text")),
          Map.entry("kubernetes.netcheck", Set.of("results.text")),
          Map.entry("kubernetes.node-logs", Set.of("message")),
          Map.entry("kubernetes.run-job", Set.of("log.text")),
          Map.entry("sql.probe", Set.of("rows", "error")),
          Map.entry("tcp.probe", Set.of("error")),
          Map.entry("tls.inspect", Set.of("error")));

  private final String action;
  private final Refusals refusals;

  ScriptedFields(String action, Refusals refusals) {
    this.action = action;
    this.refusals = refusals;
  }

  void check(String path, List<ContractSchema.Output> fields, JsonNode record) {
    for (ContractSchema.Output field : fields) {
      JsonNode value = record.path(field.name());
      String at = Refusals.at(path, field.name());
      bounds(at, field, value);
      words(at, field, value);
      if (MASKED.getOrDefault(action, Set.of()).contains(at.replaceAll("\\[\\d+]", ""))) {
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
    long most = field.max().filter(max -> max.matches("\\d+")).map(Long::valueOf).orElse(-1L);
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
      String masked = action.endsWith(".query") ? Masks.overField(text) : Masks.over(text);
      if (!masked.equals(text)) {
        refusals.rewritten(path, text, masked);
      }
    }
    value.forEachEntry((name, item) -> masks(Refusals.at(path, name), item));
    for (int i = 0; value.isArray() && i < value.size(); i++) {
      masks(path + "[" + i + "]", value.get(i));
    }
  }
}
