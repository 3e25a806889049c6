package dev.tasuki.e2e.aws;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.aws.operation.ReviewedRow;
import dev.tasuki.sandbox.aws.wire.MemberTrees;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ResourceText;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlReader;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * An entry of {@code cases.yaml}: a change, and what AWS does when it gets it.
 *
 * @param again what AWS does with the request when it has had its effect: {@code accepted} without
 *     effect, or an error code. Empty text if it has its effect once more
 * @param undo what takes it back. It must get the same parameters, but for those in {@code without}
 * @param read an operation, and what it answers {@code before} and {@code after} the change
 */
record AwsChangeCase(
    String operation,
    JsonNode with,
    JsonNode answer,
    String again,
    Optional<AwsChangeCase> undo,
    JsonNode read) {
  private static final String ACCEPTED = "accepted";

  static List<AwsChangeCase> all() {
    YamlNode file =
        YamlReader.read(
                new SourceText("cases.yaml", ResourceText.of(AwsRunsSandbox.class, "cases.yaml")),
                new Problems())
            .orElseThrow();
    JsonNode cases = Json.mapper().valueToTree(YamlNode.toJson(file));
    return cases.valueStream().map(entry -> of(entry, entry.path("with"))).toList();
  }

  private static AwsChangeCase of(JsonNode entry, JsonNode parameters) {
    ObjectNode with = parameters.deepCopy();
    entry.path("without").forEach(name -> with.remove(name.asText()));
    return new AwsChangeCase(
        entry.path("operation").asText(),
        with,
        entry.withObjectProperty("answer"),
        entry.path("again").asText(),
        entry.optional("undo").map(undo -> of(undo, with)),
        entry.path("read"));
  }

  ReviewedRow row() {
    return AwsServices.of(service()).row(action());
  }

  /** Whether Tasuki cannot know what became of a lost request, and has to ask. */
  boolean needsAPerson(boolean tookEffect) {
    boolean refusedAgain = tookEffect && !again.isEmpty() && !again.equals(ACCEPTED);
    return row().repeat() == Repeat.ASK
        || (row().repeat() == Repeat.SAFE
            && refusedAgain
            && !row().meansDone(again, Json.tree(with)));
  }

  String runbookId() {
    return (service() + "-" + action()).toLowerCase(Locale.ROOT);
  }

  /**
   * Makes the change, and is then held until somebody has it undone. Where it may, it goes on after
   * a failure: an unknown outcome must not count as one.
   */
  String runbook() {
    return """
    runbook: %s
    title: Make one change
    category: cloud
    owner: "@platform-sre"
    target: account
    lock: it
    steps:
      - id: change
        gate: Change it?
        action: aws.call
        with: { service: %s, operation: %s, params: %s }
        on-failure: %s
        %s
      - id: look
        action: aws.call
        with: { service: sts, operation: GetCallerIdentity }
        until: result.account == target.id
        within: 10m
      - { id: stop, assert: steps.look.account == "", message: Undo it now., on-failure: hold }
    """
        .formatted(
            runbookId(),
            service(),
            action(),
            with,
            row().risk() == Risk.REVERSIBLE ? "continue" : "hold",
            undo.isPresent() ? "" : "undo: { none: It stays. }");
  }

  /** Each effect adds its operation to {@code effects} of the resource {@code targets/ACCOUNT}. */
  String scenario(String account) {
    ObjectNode scenario = MemberTrees.object();
    scenario
        .putObject("resources")
        .putObject("targets")
        .putObject(account)
        .put("changed", false)
        .put("effects", "");
    Function<String, ObjectNode> entry =
        name ->
            scenario
                .withArrayProperty("answers")
                .addObject()
                .put("operation", name)
                .put("account", account)
                .put("resource", "targets/" + account);
    addAnswers(entry, true);
    undo.ifPresent(back -> back.addAnswers(entry, false));
    if (!read.isMissingNode()) {
      for (boolean changed : List.of(false, true)) {
        ObjectNode answers = entry.apply(read.path("operation").asText());
        answers.putObject("while").put("changed", changed);
        answers.set("answer", read.path(changed ? "after" : "before"));
      }
    }
    return scenario.toString();
  }

  private void addAnswers(Function<String, ObjectNode> entry, boolean changed) {
    if (!again.isEmpty()) {
      ObjectNode repeated = entry.apply(operation);
      repeated.putObject("while").put("changed", changed);
      if (!again.equals(ACCEPTED)) {
        repeated.put("error", again);
      }
    }
    ObjectNode first = entry.apply(operation).setAll(Map.of("when", with, "answer", answer));
    first
        .putObject("set")
        .put("changed", changed)
        .put("at", "${now}")
        .put("effects", "${resource.effects} " + operation);
  }

  private String service() {
    return operation.substring(0, operation.indexOf(':'));
  }

  private String action() {
    return operation.substring(operation.indexOf(':') + 1);
  }
}
