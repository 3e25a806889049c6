package dev.tasuki.activities.git.pull;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemRequest;
import dev.tasuki.catalogue.git.MergePullRequest;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The merge requests of a project of GitLab. */
record GitlabForge(SystemClient client, String project) implements Forge {
  @Override
  public Optional<PullRequest> find(String base, String branch) {
    // A list does not renew whether they can be merged, and has those of forks too.
    return request("GET", "/merge_requests")
        .query("state", "all")
        .query("target_branch", base)
        .query("source_branch", branch)
        .read()
        .list("")
        .stream()
        .filter(listed ->
            listed.line("/source_project_id", 20).equals(listed.line("/target_project_id", 20)))
        .findFirst()
        .map(listed -> of(request("GET", "/merge_requests/" + listed.number("/iid")).read()));
  }

  @Override
  public PullRequest open(String base, String branch, String title, String body, Attempt attempt) {
    return of(
        request("POST", "/merge_requests")
            .json(
                Map.of(
                    "target_branch",
                    base,
                    "source_branch",
                    branch,
                    "title",
                    title,
                    "description",
                    body))
            .change(attempt));
  }

  @Override
  public void close(PullRequest request, Attempt attempt) {
    var _ =
        request("PUT", "/merge_requests/" + request.number())
            .json(Map.of("state_event", "close"))
            .change(attempt);
  }

  /** By default a Developer may push branches, and only a Maintainer may merge. */
  @Override
  public MergePlan plan(PullRequest request, String base) {
    SystemAnswer settings = request("GET", "").read();
    boolean train =
        settings.isTrue("/merge_trains_enabled") && settings.isTrue("/merge_pipelines_enabled");
    String method = settings.line("/merge_method", 20);
    MergePlan.Method unsquashed =
        method.equals("ff") ? MergePlan.Method.FAST_FORWARD_ONLY : MergePlan.Method.MERGE;
    return new MergePlan(
        settings.line("/squash_option", 20).matches("always|default_on")
            ? MergePlan.Method.SQUASH
            : unsquashed,
        train,
        status(request).equals("need_rebase") || (method.matches("ff|rebase_merge") && !train),
        request.answer().isFalse("/user/can_merge")
            ? Optional.of(Text.of("merge.person-forbidden"))
            : Optional.empty(),
        List.of(),
        train && new GitlabTrain(this, request.number()).place().inside()
            ? List.of(Text.of("merge.awaits-queue"))
            : awaited(status(request)));
  }

  private static String status(PullRequest request) {
    return request.answer().line("/detailed_merge_status", 40);
  }

  private static List<Text> awaited(String status) {
    return switch (status) {
      case "mergeable", "need_rebase" -> List.of();
      case "not_approved", "requested_changes" -> List.of(Text.of("git.awaits-review"));
      case "ci_must_pass", "ci_still_running", "status_checks_must_pass" ->
          List.of(Text.of("git.awaits-pipeline"));
      case "draft_status" -> List.of(Text.of("git.awaits-draft"));
      case "checking", "unchecked", "preparing", "approvals_syncing", "not_open" ->
          List.of(Text.of("git.awaits-server"));
      default -> List.of(Text.of("git.awaits-other", status));
    };
  }

  @Override
  public void merge(
      PullRequest request, String head, MergePlan.Method method, String details, Attempt attempt) {
    String message = request.answer().line("/title", 255) + "\n\n" + details;
    var _ =
        request("PUT", "/merge_requests/" + request.number() + "/merge")
            .json(
                Map.of(
                    "sha",
                    head,
                    "squash",
                    method == MergePlan.Method.SQUASH,
                    "squash_commit_message",
                    message))
            .within(MergePullRequest.REQUEST)
            .change(attempt);
  }

  @Override
  public void update(PullRequest request, MergePlan.Method method, Attempt attempt) {
    var _ = request("PUT", "/merge_requests/" + request.number() + "/rebase").change(attempt);
  }

  @Override
  public Optional<MergeQueue> queue(PullRequest request) {
    return Optional.of(new GitlabTrain(this, request.number()));
  }

  @Override
  public Optional<String> thatBrought(String commit) {
    return request("GET", "/repository/commits/" + commit + "/merge_requests")
        .read()
        .list("")
        .stream()
        .filter(one -> one.text("/state").equals("merged"))
        .map(one -> one.line("/web_url", 500))
        .findFirst();
  }

  SystemRequest request(String method, String path) {
    return client.request(method, "/api/v4/projects/{}" + path, project);
  }

  /** One that is {@code locked} is being merged. A fast-forward makes no commit of its own. */
  private static PullRequest of(SystemAnswer answer) {
    PullRequest.State state =
        switch (answer.text("/state")) {
          case "merged" -> PullRequest.State.MERGED;
          case "closed" -> PullRequest.State.CLOSED;
          default -> PullRequest.State.OPEN;
        };
    String merged =
        Stream.of("/merge_commit_sha", "/squash_commit_sha", "/sha")
            .map(pointer -> PullRequest.hash(answer, pointer))
            .filter(hash -> !hash.isEmpty() && state == PullRequest.State.MERGED)
            .findFirst()
            .orElse("");
    return new PullRequest(
        answer.number("/iid"),
        answer.line("/web_url", 500),
        state,
        PullRequest.hash(answer, "/sha"),
        merged,
        answer);
  }
}
