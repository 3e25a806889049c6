package dev.tasuki.catalogue.answer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.catalogue.aws.operation.AwsService;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.aws.operation.AwsShape;
import dev.tasuki.values.altered.Alteration;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.message.Text;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/** What {@code aws.call} changes in an answer of AWS before a runbook sees it. */
public final class AwsAnswers {
  private static final Pattern LOGIN_HEADER =
      Pattern.compile("(?i).*(auth|cookie|token|secret|session|signature|key).*");

  private AwsAnswers() {}

  /**
   * Removes secrets and sorts, in place. Doing it twice changes nothing more.
   *
   * @return the fields that were removed
   */
  public static Alterations show(String service, String operation, ObjectNode answer) {
    AwsService model = AwsServices.of(service);
    Alterations removed = removeSecrets(model, model.operation(operation).output(), answer, "");
    switch (service + " " + operation) {
      case "wafv2 GetSampledRequests" -> maskLogins(answer);
      case "cloudwatch GetMetricStatistics" -> sortByTime(answer.path("datapoints"));
      default -> {}
    }
    return removed;
  }

  /** The field that AWS gives in Base64 and a runbook gets as text: expressions cannot decode. */
  public static Optional<String> decodedField(String service, String operation) {
    return (service + " " + operation).equals("ec2 GetConsoleOutput")
        ? Optional.of("output")
        : Optional.empty();
  }

  /** Why a step with {@code complete} fails. */
  public static Text cut(String operation, long limit) {
    return Text.of("aws.list-cut", operation, limit);
  }

  public static String decoded(String base64) {
    return new String(Base64.getMimeDecoder().decode(base64), StandardCharsets.UTF_8);
  }

  private static Alterations removeSecrets(
      AwsService model, String name, JsonNode value, String prefix) {
    AwsShape shape = model.shape(name);
    Map<String, Alterations> removed = new TreeMap<>();
    if (shape.type() == AwsShape.Type.LIST || shape.type() == AwsShape.Type.MAP) {
      BiConsumer<String, JsonNode> inItem =
          (key, item) ->
              removed.put(
                  key, removeSecrets(model, shape.element().shape(), item, prefix + key + "."));
      value.forEachEntry(inItem);
      for (int i = 0; value.isArray() && i < value.size(); i++) {
        inItem.accept(Integer.toString(i), value.get(i));
      }
    } else if (shape.type() == AwsShape.Type.STRUCTURE && value instanceof ObjectNode fields) {
      for (AwsShape.Member member : shape.members()) {
        String key = member.name();
        JsonNode field = fields.path(key);
        if (member.secret()) {
          fields.remove(key);
          if (!field.isEmpty() || !field.asText().isEmpty()) {
            removed.put(key, Alterations.ofField(prefix + key, Alteration.Kind.MASKED));
          }
        } else if (fields.has(key)) {
          removed.put(key, removeSecrets(model, member.shape(), field, prefix + key + "."));
        }
      }
    }
    return Alterations.ofParts(removed);
  }

  /**
   * The lists of a paginated answer that lack items. A step that sets its own {@code limit} and
   * gets that many items has got what it asked for.
   */
  public static Alterations incompleteLists(JsonNode input, JsonNode answer) {
    if (!answer.path("truncated").asBoolean()) {
      return Alterations.NONE;
    }
    AwsService model = AwsServices.of(input.path("service").asText());
    Alterations lists = Alterations.NONE;
    for (String path :
        model
            .operation(input.path("operation").asText())
            .paging()
            .map(paging -> paging.results())
            .orElse(List.of())) {
      JsonNode result = answer.at("/" + path.replace('.', '/'));
      if (result.size() >= input.path("limit").asLong(Long.MAX_VALUE)) {
        return Alterations.NONE;
      }
      lists = lists.and(Alterations.at(List.of(path.split("\\.", -1)), Alteration.Kind.INCOMPLETE));
    }
    return lists;
  }

  /**
   * The table cannot express this rule: only a header's name distinguishes a visitor's cookie from
   * the user agent, which responders need.
   */
  private static void maskLogins(JsonNode value) {
    if (value instanceof ObjectNode header
        && header.has("value")
        && LOGIN_HEADER.matcher(header.path("name").asText()).matches()) {
      header.put("value", AlterationLog.masked(Masks.MARK));
    }
    value.forEach(AwsAnswers::maskLogins);
  }

  /** Expressions cannot sort structures. */
  private static void sortByTime(JsonNode points) {
    if (points instanceof ArrayNode list) {
      List<JsonNode> sorted =
          list.valueStream()
              .sorted(Comparator.comparing(point -> point.path("timestamp").asText()))
              .toList();
      list.removeAll().addAll(sorted);
    }
  }
}
