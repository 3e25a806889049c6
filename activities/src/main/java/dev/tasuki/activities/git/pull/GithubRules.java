package dev.tasuki.activities.git.pull;

import com.google.common.collect.ImmutableMap;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.systems.github.GithubRepository;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What governs a merge on GitHub.
 *
 * @param settings of the repository
 * @param rulesets the active rules of all rulesets of the base branch
 * @param node the pull request in GraphQL, which shows classic protection to any token
 */
record GithubRules(
    PullRequest request,
    SystemAnswer settings,
    Optional<SystemAnswer> rulesets,
    Optional<SystemAnswer> node) {
  private static final String QUERY =
      """
      query Rules($id: ID!) { node(id: $id) { ... on PullRequest {
        isMergeQueueEnabled isInMergeQueue reviewDecision
        baseRef { refUpdateRule { requiresSignatures requiresLinearHistory } }
        commits(last: 100) { nodes { commit { signature { isValid } } } } } } }\
      """;

  private static final String CLASSIC = "/baseRef/refUpdateRule";

  /** In the order of preference, with the settings that allow them. */
  private static final Map<MergePlan.Method, String> METHODS =
      ImmutableMap.of(
          MergePlan.Method.SQUASH, "/allow_squash_merge",
          MergePlan.Method.MERGE, "/allow_merge_commit",
          MergePlan.Method.REBASE, "/allow_rebase_merge");

  static GithubRules read(GithubRepository repository, PullRequest request, String base) {
    Map<String, String> id = Map.of("id", request.answer().text("/node_id"));
    return new GithubRules(
        request,
        repository.request("GET", "").read(),
        MergePlan.ifReadable(() ->
            repository.request("GET", "/rules/branches/{}", base).query("per_page", 100).read()),
        MergePlan.ifReadable(
            () -> repository.data(repository.graphql(QUERY, id).read()).at("/node")));
  }

  MergePlan plan() {
    boolean queued = has("merge_queue") || says("/isMergeQueueEnabled");
    boolean signed = has("required_signatures") || says(CLASSIC + "/requiresSignatures");
    Optional<MergePlan.Method> method =
        METHODS.keySet().stream().filter(each -> allows(each, signed)).findFirst();
    boolean strict =
        state().equals("behind")
            || rules("required_status_checks")
                .anyMatch(rule ->
                    rule.isTrue("/parameters/strict_required_status_checks_policy")
                        && rule.has("/parameters/required_status_checks/0"));
    return new MergePlan(
        method.orElse(MergePlan.Method.SQUASH),
        queued,
        strict && !queued,
        onlyByPerson(signed, queued, method.isPresent()),
        unknown(),
        awaited());
  }

  /** GitHub cannot sign the commits of a rebase. */
  private boolean allows(MergePlan.Method method, boolean signed) {
    boolean linear = has("required_linear_history") || says(CLASSIC + "/requiresLinearHistory");
    if (settings.isFalse(Objects.requireNonNull(METHODS.get(method)))
        || (method == MergePlan.Method.MERGE && linear)
        || (method == MergePlan.Method.REBASE && signed)) {
      return false;
    }
    return rules("pull_request")
        .map(rule -> rule.listOrEmpty("/parameters/allowed_merge_methods"))
        .allMatch(all ->
            all.isEmpty() || all.stream().anyMatch(one -> one.text("").equals(method.word())));
  }

  /** An unsigned commit blocks a squash too, although GitHub would sign that. */
  private Optional<Text> onlyByPerson(boolean signed, boolean queued, boolean hasMethod) {
    if (has("update")) {
      return Optional.of(Text.of("merge.person-restricted"));
    }
    if (signed && hasUnsignedCommit()) {
      return Optional.of(Text.of("merge.person-unsigned"));
    }
    if (queued) {
      return node.isPresent() ? Optional.empty() : Optional.of(Text.of("merge.person-queue"));
    }
    return hasMethod ? Optional.empty() : Optional.of(Text.of("merge.person-no-method"));
  }

  private boolean hasUnsignedCommit() {
    return node.stream()
        .flatMap(pull -> pull.list("/commits/nodes").stream())
        .anyMatch(one -> !one.isTrue("/commit/signature/isValid"));
  }

  private List<Text> unknown() {
    List<Text> unknown = new ArrayList<>();
    if (rulesets.isEmpty()) {
      unknown.add(Text.of("merge.unknown-rulesets"));
    }
    if (node.isEmpty()) {
      unknown.add(Text.of("merge.unknown-protection"));
    } else if (node.get().has(CLASSIC)) {
      unknown.add(Text.of("merge.unknown-classic"));
    }
    if (Stream.of(
            "commit_message_pattern", "commit_author_email_pattern", "committer_email_pattern")
        .anyMatch(this::has)) {
      unknown.add(Text.of("merge.unknown-patterns"));
    }
    return unknown;
  }

  /** With {@code unstable}, only checks fail that are not required. */
  private List<Text> awaited() {
    if (request.answer().isTrue("/draft")) {
      return List.of(Text.of("git.awaits-draft"));
    }
    if (says("/isInMergeQueue")) {
      return List.of(Text.of("merge.awaits-queue"));
    }
    // The state `behind` hides what else is missing.
    boolean unreviewed =
        node.map(pull -> pull.line("/reviewDecision", 40))
            .orElse("")
            .matches("REVIEW_REQUIRED|CHANGES_REQUESTED");
    return switch (state()) {
      case "clean", "unstable", "has_hooks" -> List.of();
      case "behind" -> unreviewed ? List.of(Text.of("git.awaits-review")) : List.of();
      case "blocked" -> List.of(Text.of("git.awaits-protection"));
      case "unknown", "" -> List.of(Text.of("git.awaits-server"));
      default -> List.of(Text.of("git.awaits-other", state()));
    };
  }

  private String state() {
    return request.answer().line("/mergeable_state", 40);
  }

  private boolean says(String pointer) {
    return node.filter(pull -> pull.isTrue(pointer)).isPresent();
  }

  private boolean has(String type) {
    return rules(type).findAny().isPresent();
  }

  private Stream<SystemAnswer> rules(String type) {
    return rulesets.stream()
        .flatMap(all -> all.list("").stream())
        .filter(rule -> rule.text("/type").equals(type));
  }
}
