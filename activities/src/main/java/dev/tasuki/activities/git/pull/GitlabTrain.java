package dev.tasuki.activities.git.pull;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.SystemRequest;
import dev.tasuki.catalogue.git.MergePullRequest;
import java.util.Map;

/** A merge train keeps no record of the merge requests that it has dropped. */
record GitlabTrain(GitlabForge project, long number) implements MergeQueue {
  @Override
  public Place place() {
    boolean inside =
        car("GET").find().filter(car -> !car.text("/status").endsWith("merged")).isPresent();
    return new Place(inside, "", "");
  }

  @Override
  public void add(String head, MergePlan.Method method, Attempt attempt) {
    var _ =
        car("POST")
            .json(Map.of("sha", head, "squash", method == MergePlan.Method.SQUASH))
            .within(MergePullRequest.REQUEST)
            .change(attempt);
  }

  @Override
  public void remove() {
    var _ =
        project
            .request("POST", "/merge_requests/" + number + "/cancel_merge_when_pipeline_succeeds")
            .read();
  }

  private SystemRequest car(String method) {
    return project.request(method, "/merge_trains/merge_requests/" + number);
  }
}
