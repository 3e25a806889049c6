package dev.tasuki.activities.git.pull;

import com.google.common.collect.ImmutableMap;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemRequest;
import dev.tasuki.activity.Attempt;
import dev.tasuki.catalogue.git.MergePullRequest;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Gitea has no verdict on a pull request, so its rules are read. It refuses a merge against them
 * unless that is forced.
 */
record GiteaForge(SystemClient client, String project) implements Forge {
  private static final int PAGE = 50;

  /** The ways to merge, in the order of preference, with the settings that allow them. */
  private static final Map<String, String> STYLES =
      ImmutableMap.of(
          "merge",
          "/allow_merge_commits",
          "squash",
          "/allow_squash_merge",
          "rebase",
          "/allow_rebase",
          "rebase-merge",
          "/allow_rebase_explicit",
          "fast-forward-only",
          "/allow_fast_forward_only_merge");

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
  public List<Text> awaited(PullRequest request) {
    if (!isOn(request.answer(), "/mergeable")) {
      return List.of(
          isOn(request.answer(), "/draft")
              ? Text.of("git.awaits-draft")
              : Text.of("git.awaits-server"));
    }
    SystemAnswer base = request("GET", "/branches/{}", request.answer().text("/base/ref")).read();
    if (!isOn(base, "/protected")) {
      return List.of();
    }
    List<Text> awaited = new ArrayList<>();
    long missing = base.number("/required_approvals") - approvals(request);
    if (missing > 0) {
      awaited.add(Text.of("git.awaits-reviews", missing));
    }
    if (isOn(base, "/enable_status_check")) {
      awaited.addAll(checks(request, base));
    }
    if (!isOn(base, "/user_can_merge")) {
      awaited.add(Text.of("git.awaits-merger"));
    }
    return awaited;
  }

  private long approvals(PullRequest request) {
    return request("GET", "/pulls/{}/reviews", request.number())
        .query("limit", PAGE)
        .read()
        .list("")
        .stream()
        .filter(
            review ->
                review.text("/state").equals("APPROVED")
                    && isOn(review, "/official")
                    && !isOn(review, "/dismissed"))
        .count();
  }

  /** The names of required checks are patterns. */
  private List<Text> checks(PullRequest request, SystemAnswer base) {
    List<SystemAnswer> statuses =
        request("GET", "/commits/{}/status", request.head())
            .query("limit", PAGE)
            .read()
            .listOrEmpty("/statuses");
    List<Text> awaited = new ArrayList<>();
    for (SystemAnswer required : base.listOrEmpty("/status_check_contexts")) {
      String pattern = Pattern.quote(required.text("")).replace("*", "\\E.*\\Q");
      List<String> results =
          statuses.stream()
              .filter(one -> one.text("/context").matches(pattern))
              .map(one -> one.text("/status"))
              .toList();
      if (results.isEmpty() || !Set.of("success", "skipped").containsAll(results)) {
        awaited.add(Text.of("git.awaits-check", required.line("", 80)));
      }
    }
    return ShortList.ofTexts(awaited, 3);
  }

  @Override
  public void merge(PullRequest request, String head, String details, Attempt attempt) {
    String style = style(request("GET", "").read());
    var _ =
        request("POST", "/pulls/{}/merge", request.number())
            .json(Map.of("Do", style, "head_commit_id", head, "MergeMessageField", details))
            .within(MergePullRequest.REQUEST)
            .change(attempt);
  }

  /** The repository's default, unless that is no longer allowed. */
  private static String style(SystemAnswer settings) {
    String usual = settings.line("/default_merge_style", 20);
    List<String> allowed =
        STYLES.entrySet().stream()
            .filter(style -> isOn(settings, style.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    if (allowed.contains(usual)) {
      return usual;
    }
    return allowed.isEmpty() ? "merge" : allowed.getFirst();
  }

  @Override
  public Optional<String> thatBrought(String commit) {
    return request("GET", "/commits/{}/pull", commit).find().map(one -> one.line("/html_url", 500));
  }

  private static boolean isOn(SystemAnswer answer, String pointer) {
    return answer.line(pointer, 5).equals("true");
  }

  private SystemRequest request(String method, String path, Object... values) {
    return client.request(method, "/api/v1/repos/" + project + path, values);
  }
}
