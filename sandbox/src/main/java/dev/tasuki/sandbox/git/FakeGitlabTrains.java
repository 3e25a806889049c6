package dev.tasuki.sandbox.git;

import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The merge trains and the rebase of GitLab's API v4. */
record FakeGitlabTrains(HostedProject project, ForgeCall call) {
  /** Absent for any other request. */
  Optional<Response> answer() {
    if (call.is("PUT .*/merge_requests/(\\d+)/rebase")) {
      HostedPullRequest request = call.numbered(project);
      project.updateBranch(request.number, FakeGitServer.USER, true);
      call.effect("update", "branches", project, request.branch);
      return Optional.of(Response.json(202, Map.of("rebase_in_progress", true)));
    }
    if (call.is("GET .*/merge_trains/merge_requests/(\\d+)")) {
      HostedPullRequest request = call.numbered(project);
      ForgeCall.check(
          request.queued || request.merge.isPresent(),
          404,
          "404 Merge Train Merge Request Not Found");
      return Optional.of(Response.json(200, car(request)));
    }
    if (call.is("POST .*/merge_trains/merge_requests/(\\d+)")) {
      return Optional.of(add(call.numbered(project)));
    }
    if (!call.is("POST .*/merge_requests/(\\d+)/cancel_merge_when_pipeline_succeeds")) {
      return Optional.empty();
    }
    HostedPullRequest request = call.numbered(project);
    ForgeCall.check(request.queued, 406, "Can't cancel the automatic merge");
    project.dequeue(request.number, "manual");
    call.effect("dequeue", project, request);
    return Optional.of(Response.json(201, Map.of("status", "success")));
  }

  private Response add(HostedPullRequest request) {
    ForgeCall.check(
        call.body().path("sha").asText(request.head).equals(request.head),
        409,
        "SHA does not match HEAD of source branch: " + request.head);
    ForgeCall.check(
        project.has(BranchRule.MERGE_QUEUE)
            && !request.queued
            && project.obstacles(request).isEmpty(),
        400,
        "Failed to merge");
    request.queued = true;
    call.effect("enqueue", project, request);
    return Response.json(201, List.of(car(request)));
  }

  private static Map<String, Object> car(HostedPullRequest request) {
    return Map.of(
        "merge_request",
        Map.of("iid", request.number),
        "status",
        request.queued ? "fresh" : "merged");
  }
}
