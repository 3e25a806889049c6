package dev.tasuki.activities.systems.github;

import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.outbound.SystemRequest;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.util.Map;
import java.util.Optional;

/**
 * One repository of GitHub.
 *
 * @param name such as {@code acme/shop}, from {@code tasuki.yml}
 */
public record GithubRepository(SystemClient client, String name) {
  /** Below the repository's own path. */
  public SystemRequest request(String method, String path, Object... values) {
    return authorized(client.request(method, "/repos/" + name + path, values));
  }

  public String owner() {
    return name.substring(0, name.indexOf('/'));
  }

  /** A request to the GraphQL API, whose answer has to pass {@link #data}. */
  public SystemRequest graphql(String query, Map<String, ?> variables) {
    String url = client.system().required("url").replaceFirst("(/v3)?/*$", "") + "/graphql";
    return authorized(client.requestAt("POST", url))
        .json(Map.of("query", query, "variables", variables));
  }

  /** GraphQL reports its errors with the status 200. They are thrown as those of REST are. */
  public SystemAnswer data(SystemAnswer answer) {
    if (answer.listOrEmpty("/errors").isEmpty()) {
      return answer.at("/data");
    }
    String said = answer.line("/errors/0/message", 300);
    throw switch (answer.line("/errors/0/type", 40)) {
      case "RATE_LIMITED", "RATE_LIMIT" ->
          refused(
              RunbookError.TARGET_THROTTLED, Text.of("http.throttled", client.name(), said), "");
      case "FORBIDDEN", "INSUFFICIENT_SCOPES" ->
          refused(RunbookError.TARGET_DENIED, Text.of("http.denied", client.name(), said), said);
      case "UNPROCESSABLE", "NOT_FOUND" ->
          refused(RunbookError.TARGET_INVALID, Text.of("http.invalid", client.name(), said), said);
      // An older server lacks a field of the query, and has not executed it.
      case String _ when answer.has("/errors/0/extensions/code") && !answer.has("/data") ->
          refused(RunbookError.TARGET_INVALID, Text.of("http.invalid", client.name(), said), said);
      default ->
          new SystemFailure(
              new TargetFailure.Unanswered(Text.of("http.trouble", client.name(), said)));
    };
  }

  private static SystemFailure refused(RunbookError code, Text message, String reason) {
    return new SystemFailure(new TargetFailure.Refused(code, message, Optional.empty()), reason);
  }

  private SystemRequest authorized(SystemRequest request) {
    return request
        .header("Authorization", "Bearer " + client.tokenFor(name))
        .header("Accept", "application/vnd.github+json")
        .header("X-GitHub-Api-Version", "2022-11-28");
  }
}
