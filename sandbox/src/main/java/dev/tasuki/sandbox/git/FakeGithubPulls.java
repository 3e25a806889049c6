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
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The pull requests of a repository in GitHub's REST API, version 2022-11-28. The token is an
 * administrator's, so a merge bypasses required reviews and checks, as it does there by default.
 */
final class FakeGithubPulls {
  private final HostedProject project;
  private final ForgeCall call;
  private final String site;
  private final String repository;

  FakeGithubPulls(HostedProject project, ForgeCall call, String site) {
    this.project = project;
    this.call = call;
    this.site = site;
    this.repository = " /api/v3/repos/" + Pattern.quote(project.name);
  }

  Response answer() {
    if (call.is("GET" + repository)) {
      return Response.json(200, repository());
    }
    if (call.is("GET" + repository + "/pulls")) {
      return call.page(
          project.requests().reversed().stream().filter(this::isAskedFor).map(this::listed), 30);
    }
    if (call.is("GET" + repository + "/commits/(\\p{XDigit}{40})/pulls")) {
      return call.page(
          project.requests().stream()
              .filter(each -> project.brings(each, call.captured()))
              .map(this::listed),
          30);
    }
    if (call.is("POST" + repository + "/pulls")) {
      return Response.json(201, shown(open(call.body())));
    }
    if (call.is("PATCH" + repository + "/pulls/(\\d+)")) {
      return Response.json(200, shown(edit(call.numbered(project), call.body())));
    }
    if (call.is("PUT" + repository + "/pulls/(\\d+)/merge")) {
      return merge(call.numbered(project), call.body());
    }
    if (call.is("PUT" + repository + "/pulls/(\\d+)/update-branch")) {
      return update(call.numbered(project), call.body());
    }
    if (call.is("GET" + repository + "/rules/branches/(.+)")) {
      return call.page(new FakeGithubRules(project).ofBranch(call.captured()).stream(), 30);
    }
    check(call.is("GET" + repository + "/pulls/(\\d+)"), 404, "Not Found");
    HostedPullRequest request = call.numbered(project);
    Response answer = Response.json(200, shown(request));
    project.examine(request);
    return answer;
  }

  private Map<String, Object> repository() {
    return Map.of(
        "id",
        1,
        "full_name",
        project.name,
        "default_branch",
        HostedProject.MAIN,
        "clone_url",
        site + "/" + project.name + ".git",
        "permissions",
        Map.of("admin", true, "push", true, "pull", true),
        "allow_merge_commit",
        project.allows(Method.MERGE),
        "allow_squash_merge",
        project.allows(Method.SQUASH),
        "allow_rebase_merge",
        project.allows(Method.REBASE),
        "squash_merge_commit_message",
        "BLANK",
        "delete_branch_on_merge",
        project.deletesMergedBranches());
  }

  /** A filter by head is ignored unless it names the owner too. */
  private boolean isAskedFor(HostedPullRequest request) {
    String head = call.query("head", "");
    return List.of("all", request.isOpen() ? "open" : "closed")
            .contains(call.query("state", "open"))
        && (!head.contains(":") || head.equals(label(request.branch)))
        && call.query("base", request.base).equals(request.base);
  }

  private HostedPullRequest open(JsonNode fields) {
    String branch = fields.path("head").asText().replace(label(""), "");
    String base = fields.path("base").asText();
    String title = fields.path("title").asText();
    String body = fields.path("body").asText("");
    validate(!title.isBlank() && title.length() <= 256, "title is invalid");
    validate(body.length() <= 65_536, "body is too long (maximum is 65536 characters)");
    Optional<String> head = project.commits().tip(branch);
    Optional<String> target = project.commits().tip(base);
    validate(head.isPresent(), "head is invalid");
    validate(target.isPresent(), "base is invalid");
    validate(
        project.openRequest(branch, base).isEmpty(),
        "A pull request already exists for " + label(branch) + ".");
    validate(
        !project.commits().descends(target.orElseThrow(), head.orElseThrow()),
        "No commits between " + base + " and " + branch);
    HostedPullRequest request = project.open(branch, base, FakeGitServer.USER, title, body);
    request.draft = fields.path("draft").asBoolean();
    call.effect("open", project, request);
    return request;
  }

  private HostedPullRequest edit(HostedPullRequest request, JsonNode fields) {
    String state = fields.path("state").asText(request.isOpen() ? "open" : "closed");
    validate(state.matches("open|closed"), "state is invalid");
    if (state.equals("open") && !request.isOpen()) {
      validate(
          request.state == State.CLOSED && project.commits().tip(request.branch).isPresent(),
          "state cannot be changed.");
      request.state = State.OPEN;
      project.followBranches();
      call.effect("reopen", project, request);
    } else if (state.equals("closed") && request.isOpen()) {
      project.close(request.number);
      call.effect("close", project, request);
    }
    request.title = fields.path("title").asText(request.title);
    request.body = fields.path("body").asText(request.body);
    return request;
  }

  private Response merge(HostedPullRequest request, JsonNode fields) {
    String named = fields.path("merge_method").asText("merge");
    validate(named.matches("merge|squash|rebase"), "merge_method is invalid");
    Method method = Method.valueOf(named.toUpperCase(Locale.ROOT));
    Set<Obstacle> obstacles = project.obstacles(request);
    check(!obstacles.contains(Obstacle.DRAFT), 405, "Pull Request is still a draft");
    check(
        request.isOpen() && !obstacles.contains(Obstacle.CONFLICT),
        405,
        "Pull Request is not mergeable");
    check(
        fields.path("sha").asText(request.head).equals(request.head),
        409,
        "Head branch was modified. Review and try the merge again.");
    check(
        project.allows(method),
        405,
        switch (method) {
          case MERGE -> "Merge commits are not allowed on this repository.";
          case SQUASH -> "Squash merges are not allowed on this repository.";
          case REBASE -> "Rebase merges are not allowed on this repository.";
        });
    String message =
        fields.path("commit_title").asText(request.numberedTitle())
            + "\n\n"
            + fields.path("commit_message").asText();
    new FakeGithubRules(project).checkMerge(request, method, message);
    String commit = project.merge(request.number, FakeGitServer.USER, method, message);
    call.effect("merge", project, request);
    return Response.json(
        200, Map.of("sha", commit, "merged", true, "message", "Pull Request successfully merged"));
  }

  private Response update(HostedPullRequest request, JsonNode fields) {
    check(
        fields.path("expected_head_sha").asText(request.head).equals(request.head),
        422,
        "expected head sha didn’t match current head ref.");
    check(project.isBehind(request), 422, "There are no new commits on the base branch.");
    check(
        !project.obstacles(request).contains(Obstacle.CONFLICT),
        422,
        "merge conflict between base and head");
    project.updateBranch(request.number, FakeGitServer.USER, false);
    call.effect("update", "branches", project, request.branch);
    return Response.json(202, Map.of("message", "Updating pull request branch."));
  }

  /** Lists say nothing of mergeability, and only {@code merged_at} tells a merge from a close. */
  private ObjectNode listed(HostedPullRequest request) {
    ObjectNode shown =
        Json.mapper()
            .createObjectNode()
            .put("id", 1_000 + request.number)
            .put("node_id", FakeGithubGraph.nodeId(project, request))
            .put("number", request.number)
            .put("html_url", site + "/" + project.name + "/pull/" + request.number)
            .put("state", request.isOpen() ? "open" : "closed")
            .put("title", request.title)
            .put("body", request.body.isEmpty() ? null : request.body)
            .put("draft", request.draft)
            .put("created_at", request.opened.toString())
            .put("merged_at", request.merge.map(merge -> merge.at().toString()).orElse(null))
            .put(
                "merge_commit_sha",
                request
                    .merge
                    .map(HostedPullRequest.Merge::commit)
                    .or(() -> testMerge(request))
                    .orElse(null));
    shown.putObject("user").put("login", request.author);
    shown.set("head", end(request.branch, request.head));
    shown.set("base", end(request.base, project.tipOfBase(request)));
    return shown;
  }

  private ObjectNode end(String branch, String commit) {
    ObjectNode end =
        Json.mapper()
            .createObjectNode()
            .put("label", label(branch))
            .put("ref", branch)
            .put("sha", commit);
    end.putObject("repo").put("id", 1).put("full_name", project.name);
    return end;
  }

  /** Before the merge, {@code merge_commit_sha} names a commit that is on no branch. */
  private Optional<String> testMerge(HostedPullRequest request) {
    if (!request.isOpen()
        || !project.isExamined(request)
        || project.obstacles(request).contains(Obstacle.CONFLICT)) {
      return Optional.empty();
    }
    return Optional.of(project.mergeCommit(request, "GitHub", Method.MERGE, ""));
  }

  private ObjectNode shown(HostedPullRequest request) {
    ObjectNode shown = listed(request).put("merged", request.merge.isPresent());
    shown.putNull("merged_by");
    request.merge.ifPresent(merge -> shown.putObject("merged_by").put("login", merge.by()));
    if (!request.isOpen() || !project.isExamined(request)) {
      return shown.putNull("mergeable").put("mergeable_state", "unknown");
    }
    Set<Obstacle> obstacles = project.obstacles(request);
    return shown
        .put("mergeable", !obstacles.contains(Obstacle.CONFLICT))
        .put("mergeable_state", mergeability(request, obstacles));
  }

  private String mergeability(HostedPullRequest request, Set<Obstacle> obstacles) {
    if (obstacles.contains(Obstacle.CONFLICT)) {
      return "dirty";
    }
    if (obstacles.contains(Obstacle.DRAFT)) {
      return "draft";
    }
    FakeGithubRules rules = new FakeGithubRules(project);
    if (rules.isOutdated(request)) {
      return "behind";
    }
    if (!obstacles.isEmpty()
        || project.restrictsMerging(request)
        || rules.blocking(request).isPresent()) {
      return "blocked";
    }
    return request.check == HostedPullRequest.Check.FAILED ? "unstable" : "clean";
  }

  private String label(String branch) {
    return project.name.substring(0, project.name.indexOf('/')) + ":" + branch;
  }

  private static void validate(boolean holds, String otherwise) {
    if (!holds) {
      Map<String, String> error =
          Map.of("resource", "PullRequest", "code", "custom", "message", otherwise);
      throw new ForgeCall.ForgeRefusal(
          422, Map.of("message", "Validation Failed", "errors", List.of(error)));
    }
  }
}
