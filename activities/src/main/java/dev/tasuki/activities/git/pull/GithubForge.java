package dev.tasuki.activities.git.pull;

import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.systems.github.GithubRepository;
import dev.tasuki.activity.Attempt;
import dev.tasuki.catalogue.git.MergePullRequest;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * GitHub lets the token of an administrator merge what is blocked, so its verdict is read first.
 */
record GithubForge(GithubRepository repository) implements Forge {
  @Override
  public Optional<PullRequest> find(String base, String branch) {
    String owner = repository.name().substring(0, repository.name().indexOf('/'));
    // A list does not say whether they can be merged.
    return repository
        .request("GET", "/pulls")
        .query("state", "all")
        .query("base", base)
        .query("head", owner + ":" + branch)
        .read()
        .list("")
        .stream()
        .findFirst()
        .map(
            listed ->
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

  /** With {@code unstable}, only checks fail that are not required. */
  @Override
  public List<Text> awaited(PullRequest request) {
    if (request.answer().line("/draft", 5).equals("true")) {
      return List.of(Text.of("git.awaits-draft"));
    }
    String state = request.answer().line("/mergeable_state", 40);
    return switch (state) {
      case "clean", "unstable", "has_hooks" -> List.of();
      case "blocked" -> List.of(Text.of("git.awaits-protection"));
      case "behind" -> List.of(Text.of("git.awaits-update"));
      case "unknown", "" -> List.of(Text.of("git.awaits-server"));
      default -> List.of(Text.of("git.awaits-other", state));
    };
  }

  @Override
  public void merge(PullRequest request, String head, String details, Attempt attempt) {
    SystemAnswer settings = repository.request("GET", "").read();
    // Squashing also suits a branch that requires a linear history or signed commits.
    String method =
        !isOff(settings, "/allow_squash_merge")
            ? "squash"
            : !isOff(settings, "/allow_merge_commit") ? "merge" : "rebase";
    var _ =
        repository
            .request("PUT", "/pulls/{}/merge", request.number())
            .json(Map.of("sha", head, "merge_method", method, "commit_message", details))
            .within(MergePullRequest.REQUEST)
            .change(attempt);
  }

  private static boolean isOff(SystemAnswer settings, String pointer) {
    return settings.line(pointer, 5).equals("false");
  }

  @Override
  public Optional<String> thatBrought(String commit) {
    return repository.request("GET", "/commits/{}/pulls", commit).read().list("").stream()
        .filter(one -> one.has("/merged_at"))
        .map(one -> one.line("/html_url", 500))
        .findFirst();
  }
}
