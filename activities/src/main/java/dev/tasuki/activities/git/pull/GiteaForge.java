package dev.tasuki.activities.git.pull;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemRequest;
import dev.tasuki.catalogue.git.MergePullRequest;
import java.util.Map;
import java.util.Optional;

/** The pull requests of a repository of Gitea. */
record GiteaForge(SystemClient client, String project) implements Forge {
  @Override
  public Optional<PullRequest> find(String base, String branch) {
    return request("GET", "/pulls/{}/{}", base, branch).find().map(PullRequest::likeGithub);
  }

  @Override
  public PullRequest open(String base, String branch, String title, String body, Attempt attempt) {
    return PullRequest.likeGithub(
        request("POST", "/pulls")
            .json(Map.of("base", base, "head", branch, "title", title, "body", body))
            .change(attempt));
  }

  @Override
  public void close(PullRequest request, Attempt attempt) {
    var _ =
        request("PATCH", "/pulls/{}", request.number())
            .json(Map.of("state", "closed"))
            .change(attempt);
  }

  @Override
  public MergePlan plan(PullRequest request, String base) {
    return new GiteaRules(this, request).plan(base);
  }

  @Override
  public void merge(
      PullRequest request, String head, MergePlan.Method method, String details, Attempt attempt) {
    var _ =
        request("POST", "/pulls/{}/merge", request.number())
            .json(Map.of("Do", method.word(), "head_commit_id", head, "MergeMessageField", details))
            .within(MergePullRequest.REQUEST)
            .change(attempt);
  }

  /** A fast-forward would bring a merge into a history that is meant to be linear. */
  @Override
  public void update(PullRequest request, MergePlan.Method method, Attempt attempt) {
    var _ =
        request("POST", "/pulls/{}/update", request.number())
            .query("style", method == MergePlan.Method.FAST_FORWARD_ONLY ? "rebase" : "merge")
            .within(MergePullRequest.REQUEST)
            .change(attempt);
  }

  /** Only this message tells the rule to a token that may not read it. */
  @Override
  public boolean meansOutdated(String refusal) {
    return refusal.contains("is behind the base branch");
  }

  @Override
  public Optional<MergeQueue> queue(PullRequest request) {
    return Optional.empty();
  }

  @Override
  public Optional<String> thatBrought(String commit) {
    return request("GET", "/commits/{}/pull", commit).find().map(one -> one.line("/html_url", 500));
  }

  SystemRequest request(String method, String path, Object... values) {
    return client.request(method, "/api/v1/repos/" + project + path, values);
  }
}
