package dev.tasuki.sandbox.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import dev.tasuki.values.json.Json;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The merge queue and the rules of a pull request in GitHub's GraphQL API. It does not parse a
 * query: it answers with all the fields that it has, and takes the variables {@code id} and {@code
 * head}.
 */
record FakeGithubGraph(HostedProject project, HostedPullRequest request, ForgeCall call) {
  static String nodeId(HostedProject project, HostedPullRequest request) {
    return "PR_"
        + Base64.getUrlEncoder()
            .encodeToString((project.name + "#" + request.number).getBytes(UTF_8));
  }

  static Response answer(ForgeCall call, Collection<HostedProject> projects) {
    String id = call.body().at("/variables/id").asText();
    for (HostedProject project : projects) {
      synchronized (project) {
        for (HostedPullRequest request : project.requests()) {
          if (nodeId(project, request).equals(id)) {
            return new FakeGithubGraph(project, request, call)
                .execute(call.body().path("query").asText());
          }
        }
      }
    }
    return error("NOT_FOUND", "Could not resolve to a node with the global id of '" + id + "'");
  }

  private Response execute(String query) {
    if (query.contains("enqueuePullRequest")) {
      return refusal().map(why -> error("UNPROCESSABLE", why)).orElseGet(this::enqueue);
    }
    if (!query.contains("dequeuePullRequest")) {
      return data("node", node());
    }
    if (!request.queued) {
      return error("UNPROCESSABLE", "Pull request is not in the queue");
    }
    project.dequeue(request.number, "manual");
    call.effect("dequeue", project, request);
    return data("dequeuePullRequest", Map.of());
  }

  private Optional<String> refusal() {
    FakeGithubRules rules = new FakeGithubRules(project);
    if (!rules.applies(BranchRule.MERGE_QUEUE, request)) {
      return Optional.of("No merge queue found for branch '" + request.base + "'");
    }
    if (request.queued) {
      return Optional.of("Pull request is already in the queue");
    }
    if (!call.body().at("/variables/head").asText(request.head).equals(request.head)) {
      return Optional.of(
          "Failed to add PR #"
              + request.number
              + ": expected head oid does not match the current head oid");
    }
    return project.obstacles(request).isEmpty()
        ? rules.blocking(request).map(violation -> "Pull request " + violation)
        : Optional.of("Pull request is not mergeable");
  }

  private Response enqueue() {
    request.queued = true;
    call.effect("enqueue", project, request);
    return data("enqueuePullRequest", Map.of());
  }

  private ObjectNode node() {
    boolean unreviewed = project.obstacles(request).contains(HostedProject.Obstacle.REVIEW);
    ObjectNode node =
        Json.mapper()
            .createObjectNode()
            .put(
                "isMergeQueueEnabled",
                new FakeGithubRules(project).applies(BranchRule.MERGE_QUEUE, request))
            .put("isInMergeQueue", request.queued)
            .put("reviewDecision", unreviewed ? "REVIEW_REQUIRED" : null);
    ObjectNode base = node.putObject("baseRef").putNull("refUpdateRule");
    if (project.has(BranchRule.CLASSIC)) {
      base.putObject("refUpdateRule")
          .put("requiresSignatures", project.has(BranchRule.SIGNED_COMMITS))
          .put("requiresLinearHistory", project.has(BranchRule.LINEAR_HISTORY));
    }
    ArrayNode commits = node.putObject("commits").putArray("nodes");
    for (CommitStore.Commit each : project.commitsOf(request).reversed()) {
      ObjectNode commit = commits.addObject().putObject("commit").putNull("signature");
      if (project.commits().isSigned(each.id())) {
        commit.putObject("signature").put("isValid", true);
      }
    }
    ArrayNode removals = node.putObject("timelineItems").putArray("nodes");
    if (!request.removals.isEmpty()) {
      removals
          .addObject()
          .put("id", "RFMQE_" + request.removals.size())
          .put("reason", request.removals.getLast());
    }
    return node;
  }

  private static Response data(String field, Object value) {
    return Response.json(200, Map.of("data", Map.of(field, value)));
  }

  private static Response error(String type, String message) {
    return Response.json(200, Map.of("errors", List.of(Map.of("type", type, "message", message))));
  }
}
