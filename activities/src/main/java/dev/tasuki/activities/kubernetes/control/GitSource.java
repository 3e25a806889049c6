package dev.tasuki.activities.kubernetes.control;

import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;

/**
 * A place in Git that a controller deploys from.
 *
 * @param branch what it follows; empty for the default branch
 * @param folder empty for the root
 * @param valueFiles of a chart, relative to the root
 * @param onlyValues whether another source has the manifests, and this one only files of values
 * @param seen the newest commit that the controller knows of; empty for none
 * @param applied the commit that it has applied last, with success or not; empty for none
 * @param syncs those that succeeded, the oldest first
 * @param fetcher the object that is asked to look for new commits
 */
public record GitSource(
    Controller deployer,
    String url,
    String branch,
    String folder,
    List<String> valueFiles,
    boolean onlyValues,
    String seen,
    String applied,
    List<Sync> syncs,
    Fetcher fetcher) {
  public GitSource {
    valueFiles = List.copyOf(valueFiles);
    syncs = List.copyOf(syncs);
  }

  /**
   * One deployment of a commit.
   *
   * @param id in the history of an Application; -1 under Flux
   * @param commit its hash, which Flux may abbreviate
   */
  public record Sync(long id, String commit, Instant began, Instant ended) {}

  /** An Application, or a GitRepository of Flux. */
  public record Fetcher(String kind, String namespace, String name) {}

  /** Without a login that its address may have. */
  public Text shown() {
    return Text.of(
        "control.source",
        ShortText.of(url.replaceFirst("://[^/]*@", "://"), 200),
        ShortText.of(branch.isEmpty() ? "HEAD" : branch, 100),
        ShortText.of(onlyValues ? String.join(", ", valueFiles) : folder + "/", 200));
  }
}
