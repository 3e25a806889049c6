package dev.tasuki.sandbox.aws.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.tasuki.sandbox.aws.wire.MemberTrees;
import dev.tasuki.sandbox.aws.wire.WireCall;
import dev.tasuki.sandbox.aws.wire.WireOperation;
import java.util.List;
import java.util.stream.Stream;

/** Cuts answers into pages. The token of a page holds the number of items before it. */
final class PagedAnswers {
  private static final String TOKEN = "after-";

  private PagedAnswers() {}

  static boolean possible(WireOperation operation) {
    return !paths(operation, "output_token").isEmpty()
        && paths(operation, "input_token").stream()
            .limit(1)
            .flatMap(name -> operation.input().member(name).stream())
            .anyMatch(token -> token.type().equals("string"));
  }

  /** The answer, saying that nothing follows. */
  static JsonNode last(WireOperation operation, JsonNode answer) {
    return with(
        with(answer, paths(operation, "output_token"), NullNode.getInstance()),
        paths(operation, "more_results"),
        BooleanNode.FALSE);
  }

  static JsonNode page(WireCall call, JsonNode whole, long most) {
    WireOperation operation = call.operation();
    String token =
        call.parameters().path(paths(operation, "input_token").getFirst()).asText(TOKEN + 0);
    if (!token.matches(TOKEN + "[0-9]{1,12}")) {
      throw new IllegalArgumentException("no answer gave this token of a page");
    }
    long from = Long.parseLong(token.substring(TOKEN.length()));
    long size =
        Math.clamp(
            call.parameters().path(operation.pager().path("limit_key").asText()).asLong(most),
            1,
            most);
    JsonNode page = whole;
    boolean more = false;
    for (String path : paths(operation, "result_key")) {
      JsonNode items = MemberTrees.at(whole, path);
      if (items.isArray()) {
        more |= items.size() > from + size;
        page =
            with(
                page,
                List.of(path),
                MemberTrees.array().addAll(items.valueStream().skip(from).limit(size).toList()));
      }
    }
    return more
        ? with(
            with(page, paths(operation, "output_token"), TextNode.valueOf(TOKEN + (from + size))),
            paths(operation, "more_results"),
            BooleanNode.TRUE)
        : last(operation, page);
  }

  private static JsonNode with(JsonNode answer, List<String> paths, JsonNode value) {
    return paths.stream()
        .map(path -> MemberTrees.only(path, value))
        .reduce(answer, MemberTrees::merge);
  }

  /**
   * The paginator's paths for this key. For alternatives such as {@code NextMarker ||
   * Contents[-1].Key}, uses the first.
   */
  private static List<String> paths(WireOperation operation, String key) {
    JsonNode paths = operation.pager().path(key);
    return (paths.isArray() ? paths.valueStream() : Stream.of(paths))
        .map(path -> path.asText().split(" ", 2)[0])
        .filter(path -> path.matches("[\\w.]+"))
        .toList();
  }
}
