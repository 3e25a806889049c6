package dev.tasuki.activities.git.pull;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.systems.github.GithubRepository;
import dev.tasuki.catalogue.git.MergePullRequest;
import java.util.Map;
import java.util.Optional;

/**
 * GitHub lets the token of an administrator merge what is blocked, so its verdict is read first.
 */
record GithubForge(GithubRepository repository) implements Forge {
  @Override
  public Optional<PullRequest> find(String base, String branch) {
    // A list does not say whether they can be merged.
    return repository
        .request("GET", "/pulls")
        .query("state", "all")
        .query("base", base)
        .query("head", repository.owner() + ":" + branch)
        .read()
        .list("")
        .stream()
        .findFirst()
        .map(listed ->
            PullRequest.likeGithub(
                repository.request("GET", "/pulls/{}", listed.number("/number")).read()));
  }

  @Override
  public PullRequest open(String base, String branch, String title, String body, Attempt attempt) {
    return PullRequest.likeGithub(
        repository
            .request("POST", "/pulls")
            .json(Map.of("base", base, "head", branch, "title", title, "body", body))
            .change(attempt));
  }

  @Override
  public void close(PullRequest request, Attempt attempt) {
    var _ =
        repository
            .request("PATCH", "/pulls/{}", request.number())
            .json(Map.of("state", "closed"))
            .change(attempt);
  }

  @Override
  public MergePlan plan(PullRequest request, String base) {
    return GithubRules.read(repository, request, base).plan();
  }

  @Override
  public void merge(
      PullRequest request, String head, MergePlan.Method method, String details, Attempt attempt) {
    var _ =
        repository
            .request("PUT", "/pulls/{}/merge", request.number())
            .json(Map.of("sha", head, "merge_method", method.word(), "commit_message", details))
            .within(MergePullRequest.REQUEST)
            .change(attempt);
  }

  /** GitHub signs the merge that this makes, and would not sign a rebase. */
  @Override
  public void update(PullRequest request, MergePlan.Method method, Attempt attempt) {
    var _ =
        repository
            .request("PUT", "/pulls/{}/update-branch", request.number())
            .json(Map.of("expected_head_sha", request.head()))
            .change(attempt);
  }

  @Override
  public Optional<MergeQueue> queue(PullRequest request) {
    return Optional.of(new GithubQueue(repository, request.answer().text("/node_id")));
  }

  @Override
  public Optional<String> thatBrought(String commit) {
    return repository.request("GET", "/commits/{}/pulls", commit).read().list("").stream()
        .filter(one -> one.has("/merged_at"))
        .map(one -> one.line("/html_url", 500))
        .findFirst();
  }
}
