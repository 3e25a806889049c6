package dev.tasuki.activities.systems.github;

import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemRequest;

/**
 * One repository of GitHub.
 *
 * @param name such as {@code acme/shop}, from {@code tasuki.yml}
 */
public record GithubRepository(SystemClient client, String name) {
  /** Below the repository's own path. */
  public SystemRequest request(String method, String path, Object... values) {
    return client
        .request(method, "/repos/" + name + path, values)
        .header("Accept", "application/vnd.github+json")
        .header("X-GitHub-Api-Version", "2022-11-28");
  }
}
