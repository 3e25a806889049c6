package dev.tasuki.e2e.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Maps;
import dev.tasuki.harness.GiteaServer;
import dev.tasuki.processes.ProgramOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A team's repository in Gitea, with a working copy that the real {@code git} edits. */
final class TeamRepository {
  /** Where the shop is in it. */
  static final String PATH = "apps/shop";

  static final String OWNER = "acme";

  private final GiteaServer gitea;
  private final String project;
  private final Path copy;

  /**
   * Creates it. Everybody may read it, and Tasuki's user may write to it but is no administrator.
   */
  TeamRepository(GiteaServer gitea, String name, Path copy) throws IOException {
    this.gitea = gitea;
    this.project = OWNER + "/" + name;
    this.copy = Files.createDirectories(copy);
    gitea.call("POST /orgs/" + OWNER + "/repos", Map.of("name", name, "default_branch", "main"));
    call("PUT", "/collaborators/tasuki", Map.of("permission", "write"));
    git("init", "--initial-branch=main");
    git("remote", "add", "origin", url().replace("://", "://sre:" + gitea.token() + "@"));
  }

  /** Creates another, whose name has this ending. */
  TeamRepository beside(String ending) throws IOException {
    String name = copy.getFileName() + "-" + ending;
    return new TeamRepository(gitea, name, copy.resolveSibling(name));
  }

  String url() {
    return gitea.url() + "/" + project + ".git";
  }

  Path shop() {
    return copy.resolve(PATH);
  }

  /** Writes files, whose names are relative to the shop's folder. */
  void write(Map<String, String> files) throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      put(PATH + "/" + file.getKey(), file.getValue());
    }
  }

  void put(String file, String text) throws IOException {
    Path path = copy.resolve(file).normalize();
    Files.createDirectories(path.getParent());
    Files.writeString(path, text);
  }

  void replace(String file, String from, String to) throws IOException {
    String text = Files.readString(copy.resolve(file));
    assertThat(text).as(file).containsOnlyOnce(from);
    put(file, text.replace(from, to));
  }

  void tag(String name) {
    git("push", "origin", "HEAD:refs/tags/" + name);
  }

  /** Checks a branch out, which begins at the present commit if it is new. */
  void turnTo(String branch) {
    if (git("ls-remote", "--heads", "origin", branch).isBlank()) {
      git("push", "origin", "HEAD:refs/heads/" + branch);
    }
    checkOut(branch);
  }

  /** The removed and added lines of each file, since the working copy last had this branch. */
  Map<String, List<String>> changedByOthers(String branch) {
    git("fetch", "origin");
    String range = branch + "..origin/" + branch;
    return Maps.toMap(
        git("diff", "--name-only", range).lines().toList(),
        file -> changedLines(git("diff", "--unified=0", range, "--", file)));
  }

  /** Commits what was written, pushes it, and gives its hash. */
  String push(String author, String subject) {
    git("add", ".");
    git(
        "-c",
        "user.name=" + author,
        "-c",
        "user.email=" + author + "@example.com",
        "commit",
        "--message",
        subject);
    git("push", "origin", "HEAD");
    return head();
  }

  /** Makes the working copy what the server has of this branch. */
  void checkOut(String branch) {
    git("fetch", "origin");
    git("checkout", "--force", "-B", branch, "origin/" + branch);
  }

  String head() {
    return git("rev-parse", "HEAD").strip();
  }

  /**
   * The lines that differ between the last commit and what was written since, which is discarded.
   */
  List<String> differenceOfWritten() {
    git("add", ".");
    List<String> lines = changedLines(git("diff", "--cached", "--unified=0", "-R"));
    git("reset", "--hard");
    return lines;
  }

  /** The commits since this one, without merges. */
  List<String> commitsSince(String commit) {
    return git("log", "--no-merges", "--format=%s", commit + "..HEAD").lines().toList();
  }

  /** Open and closed ones. */
  List<JsonNode> pullRequests() {
    return call("GET", "/pulls?state=all", Map.of()).valueStream().toList();
  }

  List<String> branches() {
    return call("GET", "/branches", Map.of())
        .valueStream()
        .map(one -> one.path("name").asText())
        .toList();
  }

  /** From now on a merge needs a review, and only the team may push. */
  void protect(JsonNode moreRules) {
    ObjectNode rules = moreRules.deepCopy();
    rules.put("rule_name", "main").put("required_approvals", 1);
    rules.put("enable_push", true).put("enable_push_whitelist", true);
    rules.putArray("push_whitelist_usernames").add("sre");
    call("POST", "/branch_protections", rules);
  }

  /** Opens a pull request. */
  JsonNode propose(String branch, String base, String title) {
    return call("POST", "/pulls", Map.of("head", branch, "base", base, "title", title));
  }

  void review(JsonNode pullRequest) {
    call(
        "POST",
        "/pulls/" + pullRequest.path("number") + "/reviews",
        Map.of("event", "APPROVED", "body", "Looks right."));
  }

  void merge(JsonNode pullRequest) {
    String path = "/pulls/" + pullRequest.path("number");
    TeamShop.await(
        "Gitea has checked the pull request",
        () -> call("GET", path, Map.of()).path("mergeable").asBoolean());
    call("POST", path + "/merge", Map.of("Do", "merge"));
  }

  private static List<String> changedLines(String difference) {
    return difference.lines().filter(line -> line.matches("[-+](?![-+]{2} ).*")).toList();
  }

  private JsonNode call(String method, String path, Object body) {
    return gitea.call(method + " /repos/" + project + path, body);
  }

  private String git(String... arguments) {
    ProcessBuilder git =
        new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList());
    git.environment()
        .putAll(
            Map.of(
                "GIT_CONFIG_GLOBAL",
                "/dev/null",
                "GIT_CONFIG_NOSYSTEM",
                "1",
                "GIT_TERMINAL_PROMPT",
                "0"));
    return ProgramOutput.of(git.directory(copy.toFile())).ofSuccess();
  }
}
