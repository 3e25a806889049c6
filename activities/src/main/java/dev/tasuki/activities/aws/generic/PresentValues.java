package dev.tasuki.activities.aws.generic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.activities.aws.call.NoAwsAnswer;
import dev.tasuki.catalogue.answer.AwsAnswers;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.aws.operation.PresentRead;
import dev.tasuki.catalogue.aws.operation.ReviewedRow;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** For approvers: each value that a call changes, as it is and as it will be. */
final class PresentValues {
  private static final int MOST = 15;
  private static final int LONGEST = 50;

  private final Map<String, Text> lines = new LinkedHashMap<>();

  private PresentValues() {}

  /**
   * One line for each. They only inform, so a read that fails is a line too, and no failure.
   *
   * @param facts of the row, as they are now
   */
  static List<Text> of(AwsCall call, ReviewedRow row, Map<String, Object> facts, RowReads reads) {
    PresentValues values = new PresentValues();
    PresentRead.of(AwsServices.of(call.service()), call.operation())
        .ifPresent(read -> values.ofParameters(call, read, reads));
    if (values.lines.isEmpty()) {
      row.facts().ifPresent(read -> values.ofFacts(read, facts, reads));
    }
    List<Text> all = new ArrayList<>(values.lines.values().stream().limit(MOST).toList());
    if (values.lines.size() > MOST) {
      all.add(Text.of("aws.present.more", values.lines.size() - MOST));
    }
    return all;
  }

  private void ofParameters(AwsCall call, ReviewedRow.RowRead read, RowReads reads) {
    ObjectNode answer;
    try {
      answer = Json.mapper().valueToTree(reads.answer(read).fields());
    } catch (AwsError | NoAwsAnswer | RunbookException e) {
      String why = e instanceof AwsError error ? error.code() : String.valueOf(e.getMessage());
      lines.put("", Text.of("aws.present.unread", read.operation(), ShortText.of(why, 100)));
      return;
    }
    AwsAnswers.show(call.service(), read.operation(), answer);
    String naming = Json.write(read.with());
    call.params()
        .forEach((name, value) -> {
          if (!naming.contains("params." + name + "}")) {
            field(answer, name).ifPresent(now -> compare(name, now, tree(value)));
          }
        });
  }

  /**
   * Finds a field of the response, or of the single resource in it. Deeper fields describe other
   * resources or pending values.
   */
  static Optional<JsonNode> field(ObjectNode answer, String name) {
    List<JsonNode> found =
        Stream.concat(
                Stream.<JsonNode>of(answer),
                answer
                    .valueStream()
                    .map(one -> one.isArray() && one.size() == 1 ? one.get(0) : one))
            .filter(thing -> thing.has(name))
            .map(thing -> thing.get(name))
            .toList();
    return answer.has(name) || found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
  }

  /** Compares the values that have different names in AWS's response and in the request. */
  private void ofFacts(ReviewedRow.FactsRead read, Map<String, Object> facts, RowReads reads) {
    facts.forEach((name, now) -> {
      if (read.after().getOrDefault(name, "").contains("params.")) {
        reads.after(read, name).ifPresent(then -> compare(name, tree(now), tree(then)));
      }
    });
  }

  private void compare(String path, JsonNode now, JsonNode then) {
    if (now.isObject() && then.isObject()) {
      then.forEachEntry((name, value) -> {
        if (now.has(name)) {
          compare(path + "." + name, now.get(name), value);
        }
      });
    } else if (!same(now, then)) {
      lines.put(path, Text.of("aws.present", ShortText.of(path, LONGEST), shown(now), shown(then)));
    }
  }

  static boolean same(JsonNode now, JsonNode then) {
    if (now.isNumber() && then.isNumber()) {
      return now.asDouble() == then.asDouble();
    }
    return text(now).equals(text(then));
  }

  static JsonNode tree(Object value) {
    return Json.mapper().valueToTree(value);
  }

  static String text(JsonNode value) {
    return value.isTextual() && !value.asText().isEmpty() ? value.asText() : Json.write(value);
  }

  private static String shown(JsonNode value) {
    return ShortText.of(text(value), LONGEST);
  }
}
