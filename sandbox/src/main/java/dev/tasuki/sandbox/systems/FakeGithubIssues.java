package dev.tasuki.sandbox.systems;

import static dev.tasuki.sandbox.systems.ReceivedRequest.check;
import static dev.tasuki.sandbox.systems.ReceivedRequest.empty;
import static dev.tasuki.sandbox.systems.ReceivedRequest.json;
import static dev.tasuki.sandbox.systems.ReceivedRequest.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The issues of a GitHub repository. A list by labels lags: it never has the newest issue. */
final class FakeGithubIssues {
  private static final String ISSUES = " /repos/acme/shop/issues";

  private final List<ObjectNode> issues = new ArrayList<>();
  private final List<List<JsonNode>> comments = new ArrayList<>();

  Response answer(ReceivedRequest request) {
    if (request.is("POST" + ISSUES)) {
      int number = issues.size() + 1;
      issues.add(
          edited(
              object(
                  Map.of(
                      "number",
                      number,
                      "state",
                      "open",
                      "labels",
                      List.of(),
                      "created_at",
                      Instant.now(),
                      "html_url",
                      "https://github.example.com/acme/shop/issues/" + number)),
              request.body()));
      comments.add(new ArrayList<>());
      request.effect("create", Integer.toString(number));
      return json(201, issues.getLast());
    }
    if (request.is("GET" + ISSUES)) {
      List<String> labels =
          request.queries("labels").stream().flatMap(all -> Stream.of(all.split(",", -1))).toList();
      return page(
          request,
          issues.reversed().stream()
              .skip(labels.isEmpty() ? 0 : 1)
              .filter(issue -> issue.path("labels").findValuesAsText("name").containsAll(labels))
              .filter(issue ->
                  List.of("all", issue.path("state").asText())
                      .contains(request.query("state", "open"))));
    }
    if (request.is("GET" + ISSUES + "/(\\d+)/comments")) {
      return page(request, request.numbered(comments).stream());
    }
    if (request.is("POST" + ISSUES + "/(\\d+)/comments")) {
      checkBody(request.body());
      request.numbered(comments).add(request.body());
      request.effect("comment", request.id());
      return json(201, request.body());
    }
    if (request.is("PATCH" + ISSUES + "/(\\d+)")) {
      ObjectNode issue = request.numbered(issues);
      issue.setAll(edited(issue, request.body()));
      request.effect("edit", request.id());
    }
    return request.is("(?:GET|PATCH)" + ISSUES + "/(\\d+)")
        ? json(200, request.numbered(issues))
        : empty(404);
  }

  private static ObjectNode edited(ObjectNode old, JsonNode fields) {
    ObjectNode issue = old.deepCopy().setAll((ObjectNode) fields);
    check(issue.path("title").asText().matches(".{1,256}"), 422, "title is invalid");
    check(issue.path("state").asText().matches("open|closed"), 422, "state is invalid");
    checkBody(issue);
    wrap(issue, fields, "labels", "name", "[^,]{1,50}");
    wrap(issue, fields, "assignees", "login", "hanako|taro");
    return issue;
  }

  /** Converts a list of strings in the request to a list of objects in the issue. */
  private static void wrap(
      ObjectNode issue, JsonNode fields, String list, String key, String valid) {
    if (fields.has(list)) {
      ArrayNode shown = issue.putArray(list);
      for (JsonNode item : fields.path(list)) {
        check(item.asText().matches(valid), 422, list + " is invalid");
        shown.addObject().set(key, item);
      }
    }
  }

  private static void checkBody(JsonNode of) {
    check(of.path("body").asText().length() <= 65_536, 422, "body is too long");
  }

  private static Response page(ReceivedRequest request, Stream<?> all) {
    long size = Math.min(100, Long.parseLong(request.query("per_page", "30")));
    return json(
        200,
        all.skip((Long.parseLong(request.query("page", "1")) - 1) * size).limit(size).toList());
  }
}
