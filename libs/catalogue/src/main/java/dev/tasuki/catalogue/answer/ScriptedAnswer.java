package dev.tasuki.catalogue.answer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.kubernetes.Events;
import dev.tasuki.catalogue.kubernetes.ReviewedKinds;
import dev.tasuki.catalogue.script.PreviewScript;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.values.altered.Alteration;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A test's answer as a worker would give it. What the handler adds or sorts is added and sorted.
 * What it would remove, mask, decode or cut is refused: a runbook that needs it cannot work.
 *
 * @param refusals empty if the action can give this answer
 * @param failure why the action fails when its target answers so
 */
public record ScriptedAnswer(
    SortedMap<String, Object> output, List<Text> refusals, Optional<Text> failure) {
  private static final Comparator<JsonNode> BY_NAME =
      Comparator.comparing((JsonNode item) -> head(item).path("namespace").asText())
          .thenComparing(item -> head(item).path("name").asText());

  /**
   * The answer to one call.
   *
   * @param step its path, for the refusals
   * @param completed with every field of its type
   */
  public static ScriptedAnswer of(
      String step, ContractFacts facts, Map<String, Object> input, Map<String, Object> completed) {
    ObjectNode answer = Json.mapper().valueToTree(completed);
    JsonNode call = Json.mapper().valueToTree(input);
    Refusals refusals = new Refusals(step, facts.action());
    switch (facts.action()) {
      case "aws.call" ->
          new ScriptedAwsAnswer(
                  call.path("service").asText(),
                  call.path("operation").asText(),
                  limit(facts, call),
                  refusals)
              .adapt(answer);
      case "aws.metric" -> metric(answer);
      case "kubernetes.events" -> answer.path("events").forEach(ScriptedAnswer::addWebhook);
      case "kubernetes.get" -> whole("", answer, call, refusals);
      case "kubernetes.list" -> list(answer.withArray("/items"), facts, call, refusals);
      default -> {}
    }
    new ScriptedFields(facts.action(), refusals).check("", facts.schema().outputs(), answer);
    if (refusals.all().isEmpty()) {
      switch (facts.action()) {
        case "kubernetes.diagnose" -> ScriptedOffers.addToDiagnosis(answer, call);
        case "git.trace" -> ScriptedOffers.addToTrace(answer, call);
        default -> {}
      }
    }
    if (facts.action().equals(PreviewScript.NAME)) {
      Optional<Text> failure =
          ScriptedExecution.preview(answer)
              .contradiction()
              .map(why -> Text.of("script-output.invalid", why));
      return new ScriptedAnswer(Json.tree(answer), refusals.all(), failure);
    }
    if (ScriptRules.applyTo(facts.action())) {
      ScriptedExecution.adapt(answer, call);
      return new ScriptedAnswer(
          Json.tree(answer), refusals.all(), ScriptedExecution.failure(answer, call));
    }
    boolean cut =
        facts.action().equals("aws.call")
            && call.path("complete").asBoolean()
            && answer.path("truncated").asBoolean();
    return new ScriptedAnswer(
        Json.tree(answer),
        refusals.all(),
        cut
            ? Optional.of(AwsAnswers.cut(call.path("operation").asText(), limit(facts, call)))
            : Optional.empty());
  }

  /** What a worker would record as altered, as far as the answer itself shows it. */
  public static Alterations alterations(
      String action, Map<String, Object> input, Map<String, Object> output) {
    Alterations masked = new AlterationLog().in(output);
    // A test writes out only a few items of a list that stands for one at its limit.
    if (!Boolean.TRUE.equals(output.get("truncated")) || input.containsKey("limit")) {
      return masked;
    }
    return masked.and(
        switch (action) {
          case "aws.call" ->
              AwsAnswers.incompleteLists(
                  Json.mapper().valueToTree(input), Json.mapper().valueToTree(output));
          case "script.read", "script.run" ->
              Alterations.at(List.of("stdout"), Alteration.Kind.SHORTENED);
          case "script.preview" -> Alterations.at(List.of("text"), Alteration.Kind.SHORTENED);
          default -> Alterations.NONE;
        });
  }

  private static void addWebhook(JsonNode event) {
    if (event instanceof ObjectNode fields && fields.path("webhook").asText().isEmpty()) {
      fields.put("webhook", Events.Report.webhookIn(fields.path("message").asText()));
    }
  }

  /**
   * A metric without data has only zeros, so any point or nonzero number means that data was found.
   */
  private static void metric(ObjectNode answer) {
    if (!answer.path("points").isEmpty()
        || answer.valueStream().anyMatch(field -> field.isNumber() && field.asDouble() != 0)) {
      answer.put("found", true);
    }
  }

  private static void list(ArrayNode items, ContractFacts facts, JsonNode call, Refusals refusals) {
    if (items.size() > limit(facts, call)) {
      refusals.failsOverLimit("items", items.size(), limit(facts, call));
    }
    List<String> asked = call.path("labelKeys").valueStream().map(JsonNode::asText).toList();
    for (int i = 0; i < items.size(); i++) {
      if (items.get(i) instanceof ObjectNode item) {
        whole("items[" + i + "]", item, call, refusals);
        if (!isWhole(call) && item.get("labels") instanceof ObjectNode labels) {
          labels.retain(asked);
        }
      }
    }
    List<JsonNode> sorted = items.valueStream().sorted(BY_NAME).toList();
    items.removeAll().addAll(sorted);
  }

  private static void whole(String path, ObjectNode object, JsonNode call, Refusals refusals) {
    if (isWhole(call)) {
      ObjectNode shown =
          WholeObjects.shown(wholeVersion(call).orElseThrow(), call.path("kind").asText(), object);
      refusals.differences(path, object, shown);
      object.setAll(shown);
    }
  }

  private static boolean isWhole(JsonNode call) {
    return wholeVersion(call).isPresent();
  }

  private static Optional<String> wholeVersion(JsonNode call) {
    return ReviewedKinds.wholeVersion(call.path("apiVersion").asText(), call.path("kind").asText());
  }

  private static JsonNode head(JsonNode item) {
    return item.has("metadata") ? item.path("metadata") : item;
  }

  private static long limit(ContractFacts facts, JsonNode call) {
    return call.path("limit")
        .asLong(
            facts
                .schema()
                .input("limit")
                .flatMap(ContractSchema.Input::preset)
                .map(Long::valueOf)
                .orElse(Long.MAX_VALUE));
  }
}
