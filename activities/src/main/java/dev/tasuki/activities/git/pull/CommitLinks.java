package dev.tasuki.activities.git.pull;

import dev.tasuki.activities.git.RemoteRepository;
import dev.tasuki.activities.outbound.SystemFailure;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the pull request that brought a commit. */
public final class CommitLinks {
  private static final Logger LOG = LoggerFactory.getLogger(CommitLinks.class);

  private CommitLinks() {}

  /** Its address; absent if there is none, or the token may read only Git. */
  public static Optional<String> pullRequest(RemoteRepository repository, String commit) {
    try {
      return Forge.of(repository).thatBrought(commit);
    } catch (SystemFailure e) {
      LOG.warn("the pull request of commit {} cannot be read: {}", commit, e.getMessage());
      return Optional.empty();
    }
  }
}
