package dev.tasuki.sandbox.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.values.json.Json;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FakeGithubRulesTest {
  @AutoClose private final FakeGitServer server = new FakeGitServer(FakeGitServer.Product.GITHUB);
  @AutoClose private final HttpClient client = HttpClient.newHttpClient();

  @ParameterizedTest
  @CsvSource({
    "MERGE_QUEUE, squash, through the merge queue",
    "SIGNED_COMMITS, squash, verified signatures",
    "SIGNED_COMMITS, rebase, cannot be automatically signed",
    "UP_TO_DATE, squash, is expected",
    "LINEAR_HISTORY, merge, must not contain merge commits",
    "ONLY_MERGE_COMMITS, squash, merge method (squash) is not allowed",
    "RESTRICTED_UPDATES, merge, Cannot update this protected ref"
  })
  void aMergeAgainstARuleIsRefused(BranchRule rule, String method, String message)
      throws Exception {
    HostedProject project = server.project("acme/deploy");
    var _ = project.commit("main", "taro", "First", Map.of("a", "1\n"));
    var _ = project.commit("fix", "taro", "Fix", Map.of("a", "2\n"));
    var _ = project.commit("main", "taro", "Second", Map.of("b", "1\n"));
    HostedPullRequest request = project.open("fix", "main", "taro", "Fix", "");
    project.require(rule);

    HttpResponse<String> answer =
        client.send(
            HttpRequest.newBuilder(URI.create(server.url() + "/repos/acme/deploy/pulls/1/merge"))
                .header("Authorization", "Bearer " + server.token())
                .header("Content-Type", "application/json")
                .PUT(
                    HttpRequest.BodyPublishers.ofString(Json.write(Map.of("merge_method", method))))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    assertThat(answer.statusCode()).isEqualTo(405);
    assertThat(answer.body()).contains(message);
    assertThat(request.state()).isEqualTo(HostedPullRequest.State.OPEN);
  }
}
