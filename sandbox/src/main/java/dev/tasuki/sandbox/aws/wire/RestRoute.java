package dev.tasuki.sandbox.aws.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.sandbox.fake.LoopbackHttp.Request;
import java.net.URLDecoder;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The method, path and query of an operation of a REST protocol. */
final class RestRoute {
  private static final Pattern LABEL = Pattern.compile("\\{([^}+]+)(\\+?)}");

  private final WireOperation operation;
  private final String path;
  private final String fixedQuery;
  private final List<String> labels;
  private final Pattern pattern;

  RestRoute(WireOperation operation) {
    this.operation = operation;
    String[] uri = operation.model().at("/http/requestUri").asText().split("\\?", 2);
    this.path = uri[0];
    this.fixedQuery = uri.length == 1 ? "" : uri[1];
    this.labels = LABEL.matcher(path).results().map(label -> label.group(1)).toList();
    String quoted =
        LABEL
            .matcher(path.replaceFirst("/$", ""))
            .replaceAll(label ->
                Matcher.quoteReplacement(
                    label.group(2).isEmpty() ? "\\E([^/]+)\\Q" : "\\E(.+)\\Q"));
    this.pattern = Pattern.compile("\\Q" + quoted + "\\E/?");
  }

  String method() {
    return operation.model().at("/http/method").asText();
  }

  boolean matches(Request request, Map<String, List<String>> query) {
    return method().equals(request.method())
        && pattern.matcher(request.rawPath()).matches()
        && query.entrySet().containsAll(FormBodies.parse(fixedQuery).entrySet());
  }

  /** How well a request that matches fits, the weightiest figure first. S3 needs all of them. */
  int[] fit(Request request, Map<String, List<String>> query) {
    int missing = 0;
    int required = 0;
    int known = 0;
    for (Map.Entry<String, WireShape> entry : operation.input().members().entrySet()) {
      String location = entry.getValue().location();
      if (location.equals("header") || location.equals("querystring")) {
        boolean there =
            (location.equals("header") ? request.headers() : query)
                .containsKey(entry.getValue().wireName(entry.getKey()));
        boolean needed = operation.input().requires(entry.getKey());
        missing += needed && !there ? 1 : 0;
        required += needed && there ? 1 : 0;
        known += there ? 1 : 0;
      }
    }
    int literal = LABEL.matcher(path).replaceAll("").length();
    return new int[] {
      literal,
      fixedQuery.length(),
      -missing,
      required,
      known,
      operation.model().has("deprecated") ? 0 : 1
    };
  }

  /** The members that stand in path and query. */
  ObjectNode read(Request request) {
    Map<String, List<String>> query = FormBodies.parse(request.query());
    Matcher matcher = pattern.matcher(request.rawPath());
    ObjectNode result = MemberTrees.object();
    operation
        .input()
        .members()
        .forEach((name, member) -> {
          String wire = member.wireName(name);
          if (member.location().equals("uri") && labels.contains(wire) && matcher.matches()) {
            String raw = matcher.group(labels.indexOf(wire) + 1);
            result.set(
                name, WireScalars.read(member, URLDecoder.decode(raw.replace("+", "%2B"), UTF_8)));
          } else if (member.location().equals("querystring") && query.containsKey(wire)) {
            result.set(name, RestMessages.fromTexts(member, query.remove(wire)));
          }
        });
    query.keySet().removeAll(FormBodies.parse(fixedQuery).keySet());
    operation
        .input()
        .members()
        .forEach((name, member) -> {
          if (member.location().equals("querystring") && member.type().equals("map")) {
            query.forEach((key, texts) ->
                result
                    .withObjectProperty(name)
                    .set(key, RestMessages.fromTexts(member.item(), texts)));
          }
        });
    return result;
  }

  String path(JsonNode parameters) {
    Map<String, String> values = new TreeMap<>();
    operation
        .input()
        .eachMember(
            parameters,
            (name, member, value) -> {
              if (member.location().equals("uri")) {
                values.put(
                    member.wireName(name), FormBodies.encode(WireScalars.write(member, value)));
              }
            });
    return LABEL
        .matcher(path)
        .replaceAll(label -> {
          String value = values.get(label.group(1));
          if (value == null) {
            throw new IllegalArgumentException("\"" + label.group(1) + "\" is missing");
          }
          return label.group(2).isEmpty() ? value : value.replace("%2F", "/");
        });
  }

  String query(JsonNode parameters) {
    StringJoiner query = new StringJoiner("&");
    if (!fixedQuery.isEmpty()) {
      query.add(fixedQuery);
    }
    operation
        .input()
        .eachMember(
            parameters,
            (name, member, value) -> {
              if (member.location().equals("querystring")) {
                add(member.wireName(name), member, value, query);
              }
            });
    return query.toString();
  }

  private static void add(String name, WireShape shape, JsonNode value, StringJoiner query) {
    if (value.isObject()) {
      value.forEachEntry((key, item) -> add(key, shape.item(), item, query));
    } else {
      RestMessages.toTexts(shape, value)
          .forEach(text -> query.add(FormBodies.encode(name) + "=" + FormBodies.encode(text)));
    }
  }
}
