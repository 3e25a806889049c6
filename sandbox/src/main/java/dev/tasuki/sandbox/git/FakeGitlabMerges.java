package dev.tasuki.sandbox.git;

import static dev.tasuki.sandbox.git.ForgeCall.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import dev.tasuki.sandbox.git.HostedProject.Method;
import dev.tasuki.sandbox.git.HostedProject.Obstacle;
import dev.tasuki.sandbox.git.HostedPullRequest.State;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The merge requests of a project in GitLab's API v4. No token bypasses approvals or pipelines. */
final class FakeGitlabMerges {
  private final HostedProject project;
  private final ForgeCall call;
  private final String site;
  private final String path;

  FakeGitlabMerges(HostedProject project, ForgeCall call, String site) {
    this.project = project;
    this.call = call;
    this.site = site;
    this.path = " /api/v4/projects/" + Pattern.quote(project.name);
  }

  Response answer() {
    check(call.http().rawPath().contains(project.name.replace("/", "%2F")), 404, "404 Not Found");
    Optional<Response> ofTrains = new FakeGitlabTrains(project, call).answer();
    if (ofTrains.isPresent()) {
      return ofTrains.get();
    }
    if (call.is("GET" + path)) {
      return Response.json(200, settings());
    }
    if (call.is("GET" + path + "/merge_requests")) {
      return call.page(
          project.requests().reversed().stream().filter(this::isAskedFor).map(this::shown), 20);
    }
    if (call.is("GET" + path + "/repository/commits/(\\p{XDigit}{40})/merge_requests")) {
      return call.page(
          project.requests().stream()
              .filter(each -> project.brings(each, call.captured()))
              .map(this::shown),
          20);
    }
    if (call.is("POST" + path + "/merge_requests")) {
      return Response.json(201, shown(open(call.body())));
    }
    if (call.is("PUT" + path + "/merge_requests/(\\d+)")) {
      return Response.json(200, shown(edit(call.numbered(project), call.body())));
    }
    if (call.is("PUT" + path + "/merge_requests/(\\d+)/merge")) {
      return Response.json(200, shown(merge(call.numbered(project), call.body())));
    }
    check(call.is("GET" + path + "/merge_requests/(\\d+)"), 404, "404 Not Found");
    HostedPullRequest request = call.numbered(project);
    Response answer = Response.json(200, shown(request));
    project.examine(request);
    return answer;
  }

  private Map<String, Object> settings() {
    return Map.of(
        "id",
        1,
        "path_with_namespace",
        project.name,
        "default_branch",
        HostedProject.MAIN,
        "http_url_to_repo",
        site + "/" + project.name + ".git",
        "merge_method",
        onlyFastForwards() ? "ff" : project.has(BranchRule.UP_TO_DATE) ? "rebase_merge" : "merge",
        "merge_pipelines_enabled",
        project.has(BranchRule.MERGE_QUEUE),
        "merge_trains_enabled",
        project.has(BranchRule.MERGE_QUEUE),
        "squash_option",
        squashOption(),
        "only_allow_merge_if_pipeline_succeeds",
        project.needsCheck(),
        "remove_source_branch_after_merge",
        project.deletesMergedBranches());
  }

  private boolean onlyFastForwards() {
    return project.allows(Method.REBASE) && !project.allows(Method.MERGE);
  }

  private String squashOption() {
    if (!project.allows(Method.SQUASH)) {
      return "never";
    }
    return project.allows(Method.MERGE) ? "default_off" : "always";
  }

  private boolean isAskedFor(HostedPullRequest request) {
    return List.of("all", state(request)).contains(call.query("state", "all"))
        && call.query("source_branch", request.branch).equals(request.branch)
        && call.query("target_branch", request.base).equals(request.base);
  }

  private HostedPullRequest open(JsonNode fields) {
    for (String field : List.of("source_branch", "target_branch", "title")) {
      if (fields.path(field).asText().isBlank()) {
        throw new ForgeCall.ForgeRefusal(400, Map.of("error", field + " is missing"));
      }
    }
    String branch = fields.path("source_branch").asText();
    String base = fields.path("target_branch").asText();
    String title = fields.path("title").asText();
    check(title.length() <= 255, 400, "title is too long (maximum is 255 characters)");
    check(
        project.commits().branches().containsAll(List.of(branch, base)),
        400,
        "branch does not exist");
    Optional<HostedPullRequest> other = project.openRequest(branch, base);
    if (other.isPresent()) {
      String message =
          "Another open merge request already exists for this source branch: !"
              + other.get().number;
      throw new ForgeCall.ForgeRefusal(409, Map.of("message", List.of(message)));
    }
    HostedPullRequest request =
        project.open(
            branch, base, FakeGitServer.USER, title, fields.path("description").asText(""));
    request.draft = title.matches("(?i)(draft:|\\[draft]|\\(draft\\)).*");
    call.effect("open", project, request);
    return request;
  }

  private HostedPullRequest edit(HostedPullRequest request, JsonNode fields) {
    String event = fields.path("state_event").asText();
    check(event.matches("close|reopen|"), 400, "state_event does not have a valid value");
    check(
        Stream.of("state_event", "title", "description").anyMatch(fields::has),
        400,
        "at least one parameter must be provided");
    if (event.equals("close") && request.isOpen()) {
      project.close(request.number);
      call.effect("close", project, request);
    } else if (event.equals("reopen") && request.state == State.CLOSED) {
      request.state = State.OPEN;
      project.followBranches();
      call.effect("reopen", project, request);
    }
    request.title = fields.path("title").asText(request.title);
    request.body = fields.path("description").asText(request.body);
    return request;
  }

  private HostedPullRequest merge(HostedPullRequest request, JsonNode fields) {
    check(!project.restrictsMerging(request), 401, "401 Unauthorized");
    project.examine(request);
    check(mergeability(request).equals("mergeable"), 405, "405 Method Not Allowed");
    check(
        fields.path("sha").asText(request.head).equals(request.head),
        409,
        "SHA does not match HEAD of source branch: " + request.head);
    boolean squash = fields.path("squash").asBoolean() && project.allows(Method.SQUASH);
    check(squash || !squashOption().equals("always"), 422, "Branch cannot be merged");
    Method unsquashed = onlyFastForwards() ? Method.REBASE : Method.MERGE;
    var _ =
        project.merge(
            request.number,
            FakeGitServer.USER,
            squash ? Method.SQUASH : unsquashed,
            fields.path("squash_commit_message").asText(request.title));
    if (fields.path("should_remove_source_branch").asBoolean()) {
      project.commits().delete(request.branch);
    }
    call.effect("merge", project, request);
    return request;
  }

  /** A fast-forward has no {@code merge_commit_sha}. */
  private ObjectNode shown(HostedPullRequest request) {
    ObjectNode shown =
        Json.mapper()
            .createObjectNode()
            .put("id", 1_000 + request.number)
            .put("iid", request.number)
            .put("project_id", 1)
            .put("source_project_id", 1)
            .put("target_project_id", 1)
            .put("web_url", site + "/" + project.name + "/-/merge_requests/" + request.number)
            .put("state", state(request))
            .put("title", request.title)
            .put("description", request.body)
            .put("source_branch", request.branch)
            .put("target_branch", request.base)
            .put("sha", request.head)
            .put("draft", request.draft)
            .put("created_at", request.opened.toString())
            .put("detailed_merge_status", mergeability(request))
            .put("has_conflicts", mergeability(request).equals("conflict"))
            .put("merged_at", request.merge.map(merge -> merge.at().toString()).orElse(null))
            .put("merge_commit_sha", commitBy(Method.MERGE, request).orElse(null))
            .put("squash_commit_sha", commitBy(Method.SQUASH, request).orElse(null));
    shown.putObject("author").put("username", request.author);
    shown.putObject("user").put("can_merge", !project.restrictsMerging(request));
    shown.putNull("merge_user");
    request.merge.ifPresent(merge -> shown.putObject("merge_user").put("username", merge.by()));
    return shown;
  }

  private static Optional<String> commitBy(Method method, HostedPullRequest request) {
    return request
        .merge
        .filter(merge -> merge.method() == method)
        .map(HostedPullRequest.Merge::commit);
  }

  private static String state(HostedPullRequest request) {
    return switch (request.state) {
      case OPEN -> "opened";
      case CLOSED -> "closed";
      case MERGED -> "merged";
    };
  }

  private String mergeability(HostedPullRequest request) {
    if (request.isOpen() && !project.isExamined(request)) {
      return "checking";
    }
    Set<Obstacle> obstacles = project.obstacles(request);
    if (obstacles.isEmpty()) {
      boolean linear = onlyFastForwards() || project.has(BranchRule.UP_TO_DATE);
      return linear && project.isBehind(request) ? "need_rebase" : "mergeable";
    }
    return switch (obstacles.iterator().next()) {
      case NOT_OPEN -> "not_open";
      case DRAFT -> "draft_status";
      case CONFLICT -> "conflict";
      case REVIEW -> "not_approved";
      case CHECK ->
          request.check == HostedPullRequest.Check.RUNNING ? "ci_still_running" : "ci_must_pass";
    };
  }
}
