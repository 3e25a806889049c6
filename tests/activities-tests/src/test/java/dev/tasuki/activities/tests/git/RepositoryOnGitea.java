package dev.tasuki.activities.tests.git;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.harness.GiteaServer;
import dev.tasuki.processes.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A repository on a real Gitea. */
final class RepositoryOnGitea implements RepositoryUnderTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final GiteaServer gitea;
  private final String hanako;
  private final String project;
  private final Set<String> written = new HashSet<>();

  /**
   * Creates it in the organisation {@code acme}.
   *
   * @param hanako her token
   */
  RepositoryOnGitea(GiteaServer gitea, String hanako, String name) {
    this.gitea = gitea;
    this.hanako = hanako;
    this.project = "acme/" + name;
    gitea.call(
        "POST /orgs/acme/repos", Map.of("name", name, "private", true, "default_branch", "main"));
    send("PUT", "/collaborators/hanako", Map.of("permission", "write"));
  }

  @Override
  public String kind() {
    return "gitea";
  }

  @Override
  public String site() {
    return gitea.url();
  }

  @Override
  public String project() {
    return project;
  }

  @Override
  public String token() {
    return gitea.token();
  }

  @Override
  public String commit(String branch, String subject, Map<String, String> files) {
    boolean first = written.isEmpty();
    String from = first || !branches().contains(branch) ? "main" : branch;
    List<Map<String, String>> operations = new ArrayList<>();
    files.forEach((path, text) -> operations.add(operation(from, path, text)));
    String commit =
        send(
                "POST",
                "/contents",
                Map.of(
                    "branch",
                    from,
                    "new_branch",
                    branch,
                    "message",
                    subject,
                    "author",
                    Map.of("name", "saburo", "email", "saburo@example.com"),
                    "files",
                    operations))
            .at("/commit/sha")
            .asText();
    // Gitea lets pull requests follow their branches in the background.
    assertThat(Await.until(PATIENCE, () -> follow(branch, commit))).isTrue();
    return commit;
  }

  private Map<String, String> operation(String branch, String path, String text) {
    String content = Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    if (written.add(path)) {
      return Map.of("operation", "create", "path", path, "content", content);
    }
    String sha = get("/contents/" + path + "?ref=" + branch).path("sha").asText();
    return Map.of("operation", "update", "path", path, "content", content, "sha", sha);
  }

  private boolean follow(String branch, String commit) {
    return get("/pulls?state=open")
        .valueStream()
        .filter(request -> request.at("/head/ref").asText().equals(branch))
        .allMatch(request ->
            get("/git/refs/pull/" + request.path("number") + "/head")
                .findValuesAsText("sha")
                .contains(commit));
  }

  @Override
  public List<String> branches() {
    return get("/git/refs/heads").findValuesAsText("ref").stream()
        .map(ref -> ref.substring("refs/heads/".length()))
        .sorted()
        .toList();
  }

  @Override
  public String tip(String branch) {
    return history(branch).path(0).path("sha").asText();
  }

  @Override
  public String file(String branch, String path) {
    return new String(
        Base64.getDecoder()
            .decode(get("/contents/" + path + "?ref=" + branch).path("content").asText()),
        UTF_8);
  }

  @Override
  public String message(String branch) {
    return history(branch).at("/0/commit/message").asText();
  }

  @Override
  public int length(String branch) {
    return history(branch).size();
  }

  @Override
  public List<String> pullRequests() {
    return get("/pulls?state=all&sort=oldest")
        .valueStream()
        .sorted(Comparator.comparingInt(request -> request.path("number").asInt()))
        .map(request ->
            request.path("merged").asBoolean() ? "merged" : request.path("state").asText())
        .toList();
  }

  @Override
  public void requireReview() {
    send("POST", "/branch_protections", Map.of("rule_name", "main", "required_approvals", 1));
  }

  @Override
  public void requireCheck() {
    send(
        "POST",
        "/branch_protections",
        Map.of(
            "rule_name",
            "main",
            "enable_status_check",
            true,
            "status_check_contexts",
            List.of("build")));
  }

  @Override
  public void restrictMerging() {
    send(
        "POST",
        "/branch_protections",
        Map.of(
            "rule_name",
            "main",
            "enable_merge_whitelist",
            true,
            "merge_whitelist_usernames",
            List.of("hanako")));
  }

  @Override
  public void requireUpToDate() {
    requireCheck();
    send(
        "PATCH",
        "/branch_protections/main",
        Map.of("required_approvals", 1, "block_on_outdated_branch", true, "enable_push", true));
  }

  @Override
  public void updateBranch(int number, boolean rebase) {
    gitea.callAs(
        hanako,
        "POST /repos/%s/pulls/%d/update?style=%s"
            .formatted(project, number, rebase ? "rebase" : "merge"),
        Map.of());
  }

  void requireSignedCommits() {
    send(
        "POST", "/branch_protections", Map.of("rule_name", "main", "require_signed_commits", true));
  }

  /** Gives a user who is no administrator the right to write, and returns the token. */
  String addWriter(String name) {
    String token = gitea.addUser(name);
    send("PUT", "/collaborators/" + name, Map.of("permission", "write"));
    return token;
  }

  @Override
  public void allowOnlySquash() {
    allowOnly("allow_squash_merge");
  }

  @Override
  public void allowOnlyRebase() {
    allowOnly("allow_rebase");
  }

  /** Gitea's default style stays what it was, though that is no longer allowed. */
  private void allowOnly(String style) {
    Map<String, Boolean> settings = new TreeMap<>(Map.of("has_pull_requests", true));
    Stream.of(
            "allow_merge_commits",
            "allow_squash_merge",
            "allow_rebase",
            "allow_rebase_explicit",
            "allow_fast_forward_only_merge")
        .forEach(each -> settings.put(each, each.equals(style)));
    send("PATCH", "", settings);
  }

  @Override
  public void deleteMergedBranches() {
    send("PATCH", "", Map.of("has_pull_requests", true, "default_delete_branch_after_merge", true));
  }

  @Override
  public int open(String branch, String title) {
    return send("POST", "/pulls", Map.of("head", branch, "base", "main", "title", title))
        .path("number")
        .asInt();
  }

  @Override
  public void approve(int number) {
    gitea.callAs(
        hanako,
        "POST /repos/%s/pulls/%d/reviews".formatted(project, number),
        Map.of("event", "APPROVED"));
  }

  @Override
  public void passCheck(int number) {
    send(
        "POST",
        "/statuses/" + get("/pulls/" + number).at("/head/sha").asText(),
        Map.of("context", "build", "state", "success"));
  }

  @Override
  public void markAsDraft(int number) {
    send("PATCH", "/pulls/" + number, Map.of("title", "WIP: not yet"));
  }

  @Override
  public void retarget(int number, String base) {
    send("PATCH", "/pulls/" + number, Map.of("base", base));
  }

  @Override
  public void merge(int number) {
    assertThat(Await.until(PATIENCE, () -> get("/pulls/" + number).path("mergeable").asBoolean()))
        .isTrue();
    gitea.callAs(
        hanako, "POST /repos/%s/pulls/%d/merge".formatted(project, number), Map.of("Do", "merge"));
  }

  @Override
  public void close(int number) {
    send("PATCH", "/pulls/" + number, Map.of("state", "closed"));
  }

  private JsonNode history(String branch) {
    return get("/commits?stat=false&verification=false&files=false&sha=" + branch);
  }

  private JsonNode get(String path) {
    return send("GET", path, Map.of());
  }

  private JsonNode send(String method, String path, Object body) {
    return gitea.call(method + " /repos/" + project + path, body);
  }
}
