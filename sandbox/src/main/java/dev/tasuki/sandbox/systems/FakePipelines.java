package dev.tasuki.sandbox.systems;

import static dev.tasuki.sandbox.systems.ReceivedRequest.check;
import static dev.tasuki.sandbox.systems.ReceivedRequest.empty;
import static dev.tasuki.sandbox.systems.ReceivedRequest.json;
import static dev.tasuki.sandbox.systems.ReceivedRequest.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * GitHub Actions and GitLab pipelines of one project with the branch {@code main}. A run ends at
 * the second poll at it. With the input {@code flaky} it fails until it is rerun.
 */
final class FakePipelines {
  private static final String GITHUB = " /repos/acme/shop";
  private static final String GITLAB = " /api/v4/projects/acme/shop";
  private static final String COMMIT = "c0ffee00".repeat(5);
  private static final Set<String> DECLARED = Set.of("tasuki_key", "environment", "flaky");

  private final List<Started> workflows = new ArrayList<>();
  private final List<Started> pipelines = new ArrayList<>();

  private static final class Started {
    private final int id;
    private final JsonNode inputs;
    private int round = 1;
    private int looks;

    Started(int id, JsonNode inputs) {
      this.id = id;
      this.inputs = inputs;
    }

    Started lookedAt() {
      looks++;
      return this;
    }

    String status(String running, String failed) {
      if (looks < 2) {
        return running;
      }
      return round == 1 && inputs.toString().contains("\"flaky\"") ? failed : "success";
    }

    void rerun(ReceivedRequest request) {
      check(status("", "failed").equals("failed"), 403, "This run cannot be retried");
      round++;
      looks = 0;
      request.effect("rerun", request.id());
    }

    ObjectNode inGithub() {
      return object(
          Map.of(
              "id",
              id,
              "status",
              looks < 2 ? "in_progress" : "completed",
              "conclusion",
              status("", "failure"),
              "head_sha",
              COMMIT,
              "run_attempt",
              round,
              "display_title",
              "Deploy " + inputs.path("tasuki_key").asText(),
              "html_url",
              "https://github.example.com/acme/shop/actions/runs/" + id));
    }

    ObjectNode job() {
      ObjectNode step =
          object(
              Map.of(
                  "name",
                  "Run the tests",
                  "conclusion",
                  status("", "failure"),
                  "started_at",
                  "2026-01-01T03:00:00Z",
                  "completed_at",
                  "2026-01-01T03:00:09Z"));
      ObjectNode job = step.deepCopy().put("id", id).put("name", "build");
      job.putArray("steps").add(step);
      return job;
    }

    Map<String, Object> inGitlab() {
      return Map.of(
          "id",
          id,
          "status",
          status("running", "failed"),
          "sha",
          COMMIT,
          "web_url",
          "https://gitlab.example.com/acme/shop/-/pipelines/" + id);
    }
  }

  Response github(ReceivedRequest request) {
    if (request.is("GET" + GITHUB + "/commits") && request.query("sha", "main").equals("main")) {
      return json(200, List.of(Map.of("sha", COMMIT)));
    }
    if (request.is("POST" + GITHUB + "/actions/workflows/deploy.yml/dispatches")) {
      JsonNode inputs = request.body().path("inputs");
      check(
          inputs.propertyStream().map(Map.Entry::getKey).allMatch(DECLARED::contains),
          422,
          "Unexpected inputs provided");
      Started run = start(request, workflows, inputs);
      return request.body().path("return_run_details").asBoolean()
          ? json(
              200, Map.of("workflow_run_id", run.id, "html_url", run.inGithub().path("html_url")))
          : empty(204);
    }
    if (request.is("GET" + GITHUB + "/actions/workflows/deploy.yml/runs")) {
      return json(
          200,
          Map.of("workflow_runs", workflows.reversed().stream().map(Started::inGithub).toList()));
    }
    if (request.is("POST" + GITHUB + "/actions/runs/(\\d+)/rerun-failed-jobs")) {
      request.numbered(workflows).rerun(request);
      return json(201, Map.of());
    }
    if (request.is("GET" + GITHUB + "/actions/runs/(\\d+)/jobs")) {
      return json(200, Map.of("jobs", List.of(request.numbered(workflows).job())));
    }
    if (request.is("GET" + GITHUB + "/actions/jobs/(\\d+)/logs")) {
      return empty(302)
          .with("Location", "/job-logs/" + request.numbered(workflows).id + "?sig=signed");
    }
    if (request.is("GET" + GITHUB + "/actions/runs/(\\d+)")) {
      return json(200, request.numbered(workflows).lookedAt().inGithub());
    }
    return request.is("GET" + GITHUB) ? json(200, Map.of("id", 1)) : empty(404);
  }

  /** GitHub's storage goes by the signature of the address, and refuses GitHub's token. */
  static Response jobLog(ReceivedRequest request) {
    request.expectHeader("authorization", "", 401);
    check(request.query("sig", "").equals("signed"), 403, "AuthenticationFailed");
    return Response.text(
        200,
        """
        2026-01-01T03:00:08.2000000Z Error: connect ETIMEDOUT 192.0.2.7:443
        2026-01-01T03:00:09.3000000Z ##[error]Process completed with exit code 1.
        """);
  }

  Response gitlab(ReceivedRequest request) {
    if (request.is("GET" + GITLAB + "/repository/commits/main")) {
      return json(200, Map.of("id", COMMIT));
    }
    if (request.is("POST" + GITLAB + "/pipeline")) {
      JsonNode variables = request.body().path("variables");
      check(
          variables.valueStream().allMatch(each -> each.path("key").asText().matches("\\w{1,255}")),
          400,
          "variables are invalid");
      return json(201, start(request, pipelines, variables).inGitlab());
    }
    if (request.is("GET" + GITLAB + "/pipelines")) {
      return json(200, pipelines.reversed().stream().map(Started::inGitlab).toList());
    }
    if (request.is("GET" + GITLAB + "/pipelines/(\\d+)/variables")) {
      return json(200, request.numbered(pipelines).inputs);
    }
    if (request.is("POST" + GITLAB + "/pipelines/(\\d+)/retry")) {
      request.numbered(pipelines).rerun(request);
      return json(201, request.numbered(pipelines).inGitlab());
    }
    if (request.is("GET" + GITLAB + "/pipelines/(\\d+)")) {
      return json(200, request.numbered(pipelines).lookedAt().inGitlab());
    }
    return request.is("GET" + GITLAB) ? json(200, Map.of("id", 1)) : empty(404);
  }

  private static Started start(ReceivedRequest request, List<Started> runs, JsonNode inputs) {
    check(request.body().path("ref").asText().equals("main"), 422, "No ref found");
    runs.add(new Started(runs.size() + 1, inputs));
    request.effect("dispatch", Integer.toString(runs.size()));
    return runs.getLast();
  }
}
