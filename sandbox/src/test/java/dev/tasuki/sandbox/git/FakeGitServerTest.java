package dev.tasuki.sandbox.git;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.git.FakeGitServer.Product;
import dev.tasuki.sandbox.git.HostedProject.Method;
import dev.tasuki.values.json.Json;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** The fakes serve Git's own client, and refuse what the services refuse. */
@ParameterizedClass
@EnumSource(Product.class)
final class FakeGitServerTest {
  private final boolean github;
  @AutoClose private final FakeGitServer server;
  @AutoClose private final HttpClient client = HttpClient.newHttpClient();
  private final HostedProject project;
  private final String head;

  FakeGitServerTest(Product product) {
    github = product == Product.GITHUB;
    server = new FakeGitServer(product);
    project = server.project("acme/deploy");
    var _ = project.commit("main", "taro", "First", Map.of("a", "1\n"));
    var _ = project.commit("main", "taro", "Second", Map.of("b", "1\n"));
    head = project.commit("fix", "taro", "Fix", Map.of("a", "2\n"));
  }

  @Test
  void gitFetchesShallowlyAndPushesToAllButAProtectedBranch(@TempDir Path folder) {
    String address =
        server.site().replace("//", "//x:" + server.token() + "@") + "/acme/deploy.git";
    assertThat(git(folder, "clone", address.replace(server.token(), "wrong"), ".").text())
        .contains("Authentication failed");
    var _ = git(folder, "clone", "--depth=1", address, ".").ofSuccess();
    assertThat(git(folder, "log", "--format=%s").ofSuccess().lines()).containsExactly("Second");
    var _ = git(folder, "commit", "--allow-empty", "--message=Third").ofSuccess();
    project.protect(1, false);

    assertThat(git(folder, "push", "origin", "main").text()).contains("protected branch");
    var _ = git(folder, "push", "origin", "main:other").ofSuccess();
    assertThat(project.commits().branches()).containsExactly("fix", "main", "other");
  }

  @Test
  void aBranchHasOnlyOneOpenRequest() throws Exception {
    assertThat(open()).isEqualTo(201);
    assertThat(open()).isEqualTo(github ? 422 : 409);
    project.close(1);
    assertThat(open()).isEqualTo(201);
  }

  @Test
  void mergeabilityIsUnknownAtFirstAndAfterEveryPush() throws Exception {
    open();
    String unknown = github ? "unknown" : "checking";
    assertThat(List.of(mergeability(), mergeability()))
        .containsExactly(unknown, github ? "clean" : "mergeable");

    var _ = project.commit("main", "taro", "Other", Map.of("a", "3\n"));
    assertThat(List.of(mergeability(), mergeability()))
        .containsExactly(unknown, github ? "dirty" : "conflict");
    assertThat(merge(head)).isEqualTo(405);
  }

  @Test
  void onlyTheCurrentHeadIsMergedAndOnlyOnce() throws Exception {
    open();
    String moved = project.commit("fix", "taro", "More", Map.of("c", "1\n"));
    var _ = project.commit("main", "taro", "Later", Map.of("b", "2\n"));

    assertThat(List.of(merge(head), merge(moved), merge(moved))).containsExactly(409, 200, 405);
    assertThat(project.commits().files(project.commits().tip("main").orElseThrow()))
        .isEqualTo(Map.of("a", "2\n", "b", "2\n", "c", "1\n"));
  }

  @Test
  void aDraftIsNotMerged() throws Exception {
    open();
    project.markAsDraft(1);
    assertThat(merge(head)).isEqualTo(405);
  }

  @Test
  void aMethodThatIsNotAllowedIsRefused() throws Exception {
    open();
    project.allowOnly(Method.SQUASH);
    assertThat(merge(head)).isEqualTo(github ? 405 : 422);
  }

  @Test
  void onlyGithubLetsTheTokenBypassARequiredReview() throws Exception {
    open();
    project.protect(1, false);
    assertThat(List.of(mergeability(), mergeability()))
        .endsWith(github ? "blocked" : "not_approved");
    assertThat(merge(head)).isEqualTo(github ? 200 : 405);
  }

  private int open() throws Exception {
    Map<String, String> fields =
        github
            ? Map.of("title", "Fix", "head", "fix", "base", "main")
            : Map.of("title", "Fix", "source_branch", "fix", "target_branch", "main");
    return send("POST", "", Json.write(fields)).statusCode();
  }

  private int merge(String sha) throws Exception {
    return send("PUT", "/1/merge", Json.write(Map.of("sha", sha))).statusCode();
  }

  private String mergeability() throws Exception {
    return Json.read(send("GET", "/1", "").body(), JsonNode.class)
        .path(github ? "mergeable_state" : "detailed_merge_status")
        .asText();
  }

  private HttpResponse<String> send(String method, String path, String body) throws Exception {
    String requests =
        github ? "/repos/acme/deploy/pulls" : "/api/v4/projects/acme%2Fdeploy/merge_requests";
    return client.send(
        HttpRequest.newBuilder(URI.create(server.url() + requests + path))
            .header("Authorization", "Bearer " + server.token())
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private static ProgramOutput git(Path folder, String... arguments) {
    String command =
        "env GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1 GIT_TERMINAL_PROMPT=0 LC_ALL=C no_proxy=127.0.0.1"
            + " git -c user.name=taro -c user.email=taro@example.com -C";
    List<String> all = new ArrayList<>(List.of(command.split(" ", -1)));
    all.add(folder.toString());
    all.addAll(List.of(arguments));
    return ProgramOutput.of(all);
  }
}
