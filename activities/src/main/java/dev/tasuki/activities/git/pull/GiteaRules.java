package dev.tasuki.activities.git.pull;

import com.google.common.collect.ImmutableMap;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gitea has no verdict on a pull request, so its rules are read. It refuses a merge against them
 * unless that is forced.
 */
record GiteaRules(GiteaForge project, PullRequest request) {
  private static final int PAGE = 50;

  /** The ways to merge, in the order of preference, with the settings that allow them. */
  private static final Map<MergePlan.Method, String> STYLES =
      ImmutableMap.of(
          MergePlan.Method.MERGE, "/allow_merge_commits",
          MergePlan.Method.SQUASH, "/allow_squash_merge",
          MergePlan.Method.REBASE, "/allow_rebase",
          MergePlan.Method.REBASE_MERGE, "/allow_rebase_explicit",
          MergePlan.Method.FAST_FORWARD_ONLY, "/allow_fast_forward_only_merge");

  MergePlan plan(String base) {
    SystemAnswer branch = project.request("GET", "/branches/{}", base).read();
    Optional<SystemAnswer> protection = protection(branch);
    boolean signed = protection.filter(rule -> rule.isTrue("/require_signed_commits")).isPresent();
    Optional<MergePlan.Method> style = style(signed);
    Optional<Text> onlyByPerson = Optional.empty();
    if (branch.isFalse("/user_can_merge")) {
      onlyByPerson = Optional.of(Text.of("merge.person-forbidden"));
    } else if (signed && (style.isEmpty() || !hasSigningKey())) {
      onlyByPerson = Optional.of(Text.of("merge.person-unsigned"));
    } else if (style.isEmpty()) {
      onlyByPerson = Optional.of(Text.of("merge.person-no-method"));
    }
    List<Text> unknown = new ArrayList<>();
    if (branch.isTrue("/protected") && protection.isEmpty()) {
      unknown.add(Text.of("merge.unknown-gitea"));
    }
    if (signed) {
      unknown.add(Text.of("merge.unknown-signing"));
    }
    return new MergePlan(
        style.orElse(MergePlan.Method.MERGE),
        false,
        style.equals(Optional.of(MergePlan.Method.FAST_FORWARD_ONLY))
            || protection.filter(rule -> rule.isTrue("/block_on_outdated_branch")).isPresent(),
        onlyByPerson,
        unknown,
        awaited(branch));
  }

  /** Only an administrator of the repository may read the whole rule. */
  private Optional<SystemAnswer> protection(SystemAnswer branch) {
    String name = "/effective_branch_protection_name";
    return branch.line(name, 255).isEmpty()
        ? Optional.empty()
        : MergePlan.ifReadable(
            () -> project.request("GET", "/branch_protections/{}", branch.text(name)).read());
  }

  /** The repository's default, if it is allowed. Only a squash leaves no unsigned commit. */
  private Optional<MergePlan.Method> style(boolean signed) {
    SystemAnswer settings = project.request("GET", "").read();
    List<MergePlan.Method> allowed =
        STYLES.entrySet().stream()
            .filter(style -> settings.isTrue(style.getValue()))
            .map(Map.Entry::getKey)
            .filter(style -> !signed || style == MergePlan.Method.SQUASH)
            .toList();
    return allowed.stream()
        .filter(style -> style.word().equals(settings.line("/default_merge_style", 20)))
        .findFirst()
        .or(() -> allowed.stream().findFirst());
  }

  private boolean hasSigningKey() {
    return Stream.of("/signing-key.gpg", "/signing-key.pub")
        .map(path -> project.request("GET", path).readOnce(true))
        .anyMatch(key -> !key.notFound() && !key.text().isBlank());
  }

  private List<Text> awaited(SystemAnswer branch) {
    if (!request.answer().isTrue("/mergeable")) {
      return List.of(
          request.answer().isTrue("/draft")
              ? Text.of("git.awaits-draft")
              : Text.of("git.awaits-server"));
    }
    if (!branch.isTrue("/protected")) {
      return List.of();
    }
    List<Text> awaited = new ArrayList<>();
    long missing = branch.number("/required_approvals") - approvals();
    if (missing > 0) {
      awaited.add(Text.of("git.awaits-reviews", missing));
    }
    if (branch.isTrue("/enable_status_check")) {
      awaited.addAll(checks(branch));
    }
    return List.copyOf(awaited);
  }

  private long approvals() {
    return project
        .request("GET", "/pulls/{}/reviews", request.number())
        .query("limit", PAGE)
        .read()
        .list("")
        .stream()
        .filter(review ->
            review.text("/state").equals("APPROVED")
                && review.isTrue("/official")
                && !review.isTrue("/dismissed"))
        .count();
  }

  /** The names of required checks are patterns. */
  private List<Text> checks(SystemAnswer base) {
    List<SystemAnswer> statuses =
        project
            .request("GET", "/commits/{}/status", request.head())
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
}
