package dev.tasuki.catalogue.answer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.catalogue.aws.operation.AwsService;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.aws.operation.AwsShape;
import dev.tasuki.values.message.Text;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** What {@code aws.call} changes in an answer of AWS before a runbook sees it. */
public final class AwsAnswers {
  private static final Pattern LOGIN_HEADER =
      Pattern.compile("(?i).*(auth|cookie|token|secret|session|signature|key).*");

  private AwsAnswers() {}

  /** Removes secrets and sorts, in place. Doing it twice changes nothing more. */
  public static void show(String service, String operation, ObjectNode answer) {
    AwsService model = AwsServices.of(service);
    removeSecrets(model, model.operation(operation).output(), answer);
    switch (service + " " + operation) {
      case "wafv2 GetSampledRequests" -> maskLogins(answer);
      case "cloudwatch GetMetricStatistics" -> sortByTime(answer.path("datapoints"));
      default -> {}
    }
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

  private static void removeSecrets(AwsService model, String name, JsonNode value) {
    AwsShape shape = model.shape(name);
    if (shape.type() == AwsShape.Type.LIST || shape.type() == AwsShape.Type.MAP) {
      value.forEach(item -> removeSecrets(model, shape.element().shape(), item));
    } else if (shape.type() == AwsShape.Type.STRUCTURE && value instanceof ObjectNode fields) {
      for (AwsShape.Member member : shape.members()) {
        if (member.secret()) {
          fields.remove(member.name());
        } else if (fields.has(member.name())) {
          removeSecrets(model, member.shape(), fields.get(member.name()));
        }
      }
    }
  }

  /**
   * The table cannot express this rule: only a header's name distinguishes a visitor's cookie from
   * the user agent, which responders need.
   */
  private static void maskLogins(JsonNode value) {
    if (value instanceof ObjectNode header
        && header.has("value")
        && LOGIN_HEADER.matcher(header.path("name").asText()).matches()) {
      header.put("value", Masks.MARK);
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
