package dev.tasuki.sandbox.systems;

import static dev.tasuki.sandbox.systems.ReceivedRequest.check;
import static dev.tasuki.sandbox.systems.ReceivedRequest.empty;
import static dev.tasuki.sandbox.systems.ReceivedRequest.json;
import static dev.tasuki.sandbox.systems.ReceivedRequest.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import dev.tasuki.values.json.Json;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One project of Jira Cloud or Data Center. Its search lags: it never has the newest issue. */
final class FakeJira {
  private static final Pattern LABEL = Pattern.compile(" AND labels = (\"(?:[^\"\\\\]|\\\\.)+\")");
  private static final List<String> STATUSES = List.of("To Do", "In Progress", "Done");

  private final boolean cloud;
  private final String project;
  private final String authorization;
  private final String api;
  private final List<Issue> issues = new ArrayList<>();

  private record Issue(String key, ObjectNode fields, List<JsonNode> comments) {
    Map<String, Object> shown() {
      return Map.of("key", key, "fields", fields);
    }
  }

  FakeJira(boolean cloud, String project, String token) {
    this.cloud = cloud;
    this.project = project;
    this.api = cloud ? " /rest/api/3" : " /rest/api/2";
    this.authorization =
        cloud
            ? "Basic "
                + Base64.getEncoder()
                    .encodeToString(("tasuki@example.com:" + token).getBytes(UTF_8))
            : "Bearer " + token;
  }

  Response answer(ReceivedRequest request) {
    request.expectHeader("authorization", authorization, 401);
    if (request.is("GET" + api + "/issue/createmeta/" + project + "/issuetypes")) {
      return json(
          200,
          Map.of(
              cloud ? "issueTypes" : "values",
              List.of(Map.of("id", "1", "name", "Task"), Map.of("id", "2", "name", "Incident"))));
    }
    if (request.is("POST" + api + (cloud ? "/search/jql" : "/search"))) {
      return search(request.body());
    }
    if (request.is("POST" + api + "/issue")) {
      Issue issue =
          new Issue(
              project + "-" + (issues.size() + 1),
              object(Map.of("status", status(0))),
              new ArrayList<>());
      edit(issue, request.body());
      issues.add(issue);
      request.effect("create", issue.key());
      return json(201, Map.of("key", issue.key()));
    }
    return request.is("\\w+" + api + "/issue/" + project + "-(\\d+)(?:/comment|/transitions)?")
        ? issue(request, request.numbered(issues))
        : empty(404);
  }

  private Response issue(ReceivedRequest request, Issue issue) {
    if (request.is("GET .*/comment")) {
      return json(
          200,
          Map.of(
              "comments",
              issue.comments().stream()
                  .skip(Long.parseLong(request.query("startAt", "0")))
                  .limit(Math.min(100, Long.parseLong(request.query("maxResults", "50"))))
                  .toList()));
    }
    if (request.is("POST .*/comment")) {
      checkText(request.body().path("body"));
      issue.comments().add(request.body());
      request.effect("comment", issue.key());
      return json(201, request.body());
    }
    if (request.is("GET .*/transitions")) {
      return json(
          200,
          Map.of(
              "transitions",
              Stream.of(0, 1, 2)
                  .map(id -> Map.of("id", id.toString(), "to", status(id)))
                  .toList()));
    }
    if (request.is("POST .*/transitions")) {
      issue.fields().set("status", status(request.body().at("/transition/id").asInt()));
    } else if (request.is("PUT .*\\d")) {
      edit(issue, request.body());
    } else {
      return request.is("GET .*") ? json(200, issue.shown()) : empty(405);
    }
    request.effect("edit", issue.key());
    return empty(204);
  }

  private void edit(Issue issue, JsonNode body) {
    ObjectNode fields = issue.fields().deepCopy().setAll(body.withObject("/fields"));
    check(fields.at("/project/key").asText().equals(project), 400, "valid project is required");
    check(fields.at("/issuetype/id").asText().matches("[12]"), 400, "Specify a valid issue type");
    check(
        fields.path("summary").asText().matches(".{1,255}"),
        400,
        "Summary must be one line of at most 255 characters");
    check(
        fields.path("labels").valueStream().allMatch(label -> label.asText().matches("\\S{1,255}")),
        400,
        "Labels cannot have spaces");
    check(
        fields.path("duedate").asText().matches("(\\d{4}-\\d\\d-\\d\\d)?"),
        400,
        "Error parsing date string");
    checkText(fields.path("description"));
    if (fields.get("assignee") instanceof ObjectNode assignee) {
      String user = assignee.path(cloud ? "accountId" : "name").asText();
      check(user.matches("hanako|taro"), 400, "User cannot be assigned issues");
      assignee.put("displayName", user);
    }
    issue.fields().setAll(fields);
  }

  private void checkText(JsonNode text) {
    boolean document =
        text.path("version").asInt() == 1
            && text.path("type").asText().equals("doc")
            && !text.findValuesAsText("text").contains("");
    check(cloud ? document : text.isTextual(), 400, "Operation value is of the wrong format");
    String plain = cloud ? String.join("", text.findValuesAsText("text")) : text.asText();
    check(plain.length() <= 32_767 && plain.indexOf(0) < 0, 400, "The text is too long or invalid");
  }

  private Response search(JsonNode body) {
    String jql = body.path("jql").asText();
    String rest = LABEL.matcher(jql).replaceAll("");
    check(
        rest.matches(
            "project = \"" + project + "\"( AND statusCategory != Done)? ORDER BY key DESC"),
        400,
        "Error in the JQL Query");
    check(body.has("fields"), 400, "fields must be listed");
    List<JsonNode> labels =
        LABEL
            .matcher(jql)
            .results()
            .map(label -> Json.read(label.group(1), JsonNode.class))
            .toList();
    return json(
        200,
        Map.of(
            "issues",
            issues.reversed().stream()
                .skip(1)
                .filter(issue ->
                    issue.fields().path("labels").valueStream().toList().containsAll(labels))
                .filter(issue ->
                    !rest.contains("Done") || !issue.fields().path("status").equals(status(2)))
                .limit(body.path("maxResults").asInt(50))
                .map(Issue::shown)
                .toList()));
  }

  private static ObjectNode status(int id) {
    return object(
        Map.of(
            "name",
            STATUSES.get(id),
            "statusCategory",
            Map.of("key", List.of("new", "indeterminate", "done").get(id))));
  }
}
