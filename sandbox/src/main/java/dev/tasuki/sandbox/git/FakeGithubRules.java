package dev.tasuki.sandbox.git;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eclipse.jgit.revwalk.RevCommit;

/** How GitHub shows the rules of a branch, and what it refuses under them. Nobody bypasses them. */
record FakeGithubRules(HostedProject project) {
  /** The answer of {@code GET /repos/OWNER/REPO/rules/branches/BRANCH}. */
  List<Map<String, Object>> ofBranch(String branch) {
    ForgeCall.check(
        !project.has(BranchRule.CLASSIC),
        403,
        "Upgrade to GitHub Pro or make this repository public to enable this feature.");
    return Stream.of(BranchRule.values())
        .filter(rule -> project.has(rule) && project.protects(branch))
        .map(this::shown)
        .toList();
  }

  private Map<String, Object> shown(BranchRule rule) {
    return switch (rule) {
      case UP_TO_DATE ->
          rule(
              "required_status_checks",
              Map.of(
                  "strict_required_status_checks_policy",
                  true,
                  "required_status_checks",
                  List.of(Map.of("context", "build"))));
      case MERGE_QUEUE ->
          rule("merge_queue", Map.of("merge_method", "SQUASH", "grouping_strategy", "ALLGREEN"));
      case SIGNED_COMMITS -> rule("required_signatures", Map.of());
      case LINEAR_HISTORY -> rule("required_linear_history", Map.of());
      case ONLY_MERGE_COMMITS ->
          rule("pull_request", Map.of("allowed_merge_methods", List.of("merge")));
      case RESTRICTED_UPDATES -> rule("update", Map.of());
      case TICKET_IN_MESSAGE ->
          rule("commit_message_pattern", Map.of("operator", "starts_with", "pattern", "OPS-"));
      case FEATURE_BRANCHES ->
          rule("branch_name_pattern", Map.of("operator", "starts_with", "pattern", "feature/"));
      case COMPANY_AUTHORS ->
          rule(
              "commit_author_email_pattern",
              Map.of("operator", "ends_with", "pattern", "@example.com"));
      case CLASSIC -> throw new IllegalArgumentException("classic protection is no ruleset");
    };
  }

  private Map<String, Object> rule(String type, Map<String, Object> parameters) {
    Map<String, Object> rule =
        new TreeMap<>(
            Map.of(
                "type",
                type,
                "ruleset_source_type",
                "Repository",
                "ruleset_source",
                project.name,
                "ruleset_id",
                1));
    if (!parameters.isEmpty()) {
      rule.put("parameters", parameters);
    }
    return rule;
  }

  boolean isOutdated(HostedPullRequest request) {
    return applies(BranchRule.UP_TO_DATE, request)
        && !project.has(BranchRule.MERGE_QUEUE)
        && project.isBehind(request);
  }

  /** What stands against any merge. An unsigned commit of the branch blocks a squash too. */
  Optional<String> blocking(HostedPullRequest request) {
    if (applies(BranchRule.RESTRICTED_UPDATES, request)) {
      return Optional.of("Cannot update this protected ref.");
    }
    boolean unsigned =
        applies(BranchRule.SIGNED_COMMITS, request)
            && !project.commitsOf(request).stream()
                .allMatch(one -> project.commits().isSigned(one.id()));
    return unsigned ? Optional.of("Commits must have verified signatures.") : Optional.empty();
  }

  void checkMerge(HostedPullRequest request, HostedProject.Method method, String message) {
    ForgeCall.check(
        method != HostedProject.Method.REBASE || !applies(BranchRule.SIGNED_COMMITS, request),
        405,
        "Base branch requires signed commits. Rebase merges cannot be automatically signed by GitHub.");
    blocking(request).ifPresent(violation -> check(false, violation));
    check(
        !applies(BranchRule.MERGE_QUEUE, request), "Changes must be made through the merge queue");
    check(!isOutdated(request), "Required status check \"build\" is expected.");
    check(
        method != HostedProject.Method.MERGE || !applies(BranchRule.LINEAR_HISTORY, request),
        "This branch must not contain merge commits.");
    check(
        method == HostedProject.Method.MERGE || !applies(BranchRule.ONLY_MERGE_COMMITS, request),
        "The selected merge method (%s) is not allowed."
            .formatted(method.name().toLowerCase(Locale.ROOT)));
    check(
        message.startsWith("OPS-") || !applies(BranchRule.TICKET_IN_MESSAGE, request),
        "Commit message must start with a matching pattern: OPS-");
  }

  /** What stands against a new branch with this commit. */
  Optional<String> againstBranch(String branch, RevCommit commit) {
    if (project.has(BranchRule.FEATURE_BRANCHES) && !branch.startsWith("feature/")) {
      return Optional.of("Branch name must start with a matching pattern: feature/");
    }
    return project.has(BranchRule.COMPANY_AUTHORS)
            && !commit.getAuthorIdent().getEmailAddress().endsWith("@example.com")
        ? Optional.of("Commit author email address must end with a matching pattern: @example.com")
        : Optional.empty();
  }

  boolean applies(BranchRule rule, HostedPullRequest request) {
    return project.has(rule) && project.protects(request.base);
  }

  private void check(boolean holds, String violation) {
    ForgeCall.check(holds, 405, project.has(BranchRule.CLASSIC) ? violation : violated(violation));
  }

  static String violated(String violation) {
    return "Repository rule violations found\n\n" + violation + "\n\n";
  }
}
