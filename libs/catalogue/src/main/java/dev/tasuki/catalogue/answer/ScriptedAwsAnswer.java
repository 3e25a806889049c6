package dev.tasuki.catalogue.answer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.catalogue.aws.operation.AwsOperation.Paging;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import java.util.regex.Pattern;

/** A test's answer of {@code aws.call}, which stands for all pages together, already decoded. */
record ScriptedAwsAnswer(String service, String operation, long limit, Refusals refusals) {
  private static final String TRUNCATED = "truncated";
  private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]{6,}={0,2}");
  private static final Pattern READABLE = Pattern.compile("[\\p{Print}\\s\\e]+");

  void adapt(ObjectNode answer) {
    ObjectNode given = answer.deepCopy();
    AwsAnswers.show(service, operation, answer);
    // Their order is no fault of the test.
    given.remove("datapoints");
    refusals.differences("", given, answer);
    AwsAnswers.decodedField(service, operation)
        .ifPresent(field -> refuseBase64(field, answer.path(field).asText()));
    AwsServices.of(service).operation(operation).paging().ifPresent(pages -> join(pages, answer));
  }

  private void refuseBase64(String field, String text) {
    String letters = text.replaceAll("[\r\n]", "");
    if (letters.length() % 4 == 0
        && BASE64.matcher(letters).matches()
        && READABLE.matcher(AwsAnswers.decoded(letters)).matches()) {
      refusals.rewritten(field, text, AwsAnswers.decoded(letters));
    }
  }

  private void join(Paging paging, ObjectNode answer) {
    for (String token : paging.outputTokens()) {
      JsonNode given = answer.path(token);
      if (given.isTextual() ? !given.asText().isEmpty() : given.isObject() && !given.isEmpty()) {
        refusals.pageToken(token);
      }
    }
    for (String list : paging.results()) {
      JsonNode items = answer.at(pointer(list));
      if (items.isArray() && items.size() > limit) {
        refusals.overLimit(list, items.size(), limit);
      }
    }
    // AWS's own word for it and "truncated" always agree.
    paging
        .more()
        .filter(more -> answer.path(TRUNCATED).asBoolean() || answer.at(pointer(more)).asBoolean())
        .ifPresent(more -> {
          int last = more.lastIndexOf('.');
          ObjectNode holder =
              last < 0 ? answer : answer.withObject(pointer(more.substring(0, last)));
          holder.put(more.substring(last + 1), true);
          answer.put(TRUNCATED, true);
        });
  }

  private static String pointer(String path) {
    return "/" + path.replace('.', '/');
  }
}
