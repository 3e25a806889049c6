package dev.tasuki.activities.git;

import com.google.common.base.Throwables;
import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.systems.github.GithubRepository;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.configuration.systems.DeclaredRepository;
import dev.tasuki.configuration.systems.FollowedBranch;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.eclipse.jgit.lib.ObjectId;
import org.jspecify.annotations.Nullable;

/** A declared repository on its server. Its copy in memory serves one piece of work at a time. */
public final class RemoteRepository {
  /** The copy only grows, so it is begun anew after this many bytes. */
  private static final long MOST_BYTES = 128L << 20;

  private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

  private final DeclaredRepository declared;
  private final SystemClient client;
  private final Optional<FollowedBranch> followed;
  private final ReentrantLock inUse = new ReentrantLock();
  private @Nullable RepositoryCopy copy;

  /** An operation on the local copy of the repository. */
  public interface Work<T> {
    T with(RepositoryCopy copy) throws IOException;
  }

  RemoteRepository(
      DeclaredRepository declared, SystemClient client, Optional<FollowedBranch> followed) {
    this.followed = followed;
    this.declared = declared;
    this.client = client;
  }

  public DeclaredRepository declared() {
    return declared;
  }

  public SystemClient client() {
    return client;
  }

  /** Identifies the repository in approval facts. */
  public String identity() {
    return declared.site() + "/" + declared.project();
  }

  /**
   * Refuses to merge into the branch that runbooks come from, whoever has approved it: a run must
   * not decide what later runs do. Pushes cannot reach it, as they go only to {@code tasuki/}
   * branches.
   */
  public void checkMayChange(String branch) {
    if (followed.isPresent() && followed.get().is(declared, branch)) {
      throw new RunbookException(
          RunbookError.TARGET_DENIED, Text.of("branch.never-merged", followed.get().title()));
    }
  }

  public String defaultBranch() {
    return work(RepositoryCopy::defaultBranch);
  }

  /**
   * Creates a branch with a commit that was prepared in a copy. Call it within {@link #work}.
   *
   * @return the hash that the commit has on the server
   */
  String publish(RepositoryCopy from, String branch, ObjectId commit, Attempt attempt)
      throws IOException {
    if (client.isGithubApp()) {
      return new GithubCommits(new GithubRepository(client, declared.project()), from, attempt)
          .publish(branch, from.git().parseCommit(commit));
    }
    from.push(branch, ObjectId.zeroId(), commit, attempt);
    return commit.name();
  }

  public <T> T work(Work<T> work) {
    lock();
    try {
      if (copy == null || copy.bytesFetched() > MOST_BYTES) {
        copy = new RepositoryCopy(declared, new SmartHttp(declared, client));
      }
      return work.with(copy);
    } catch (IOException e) {
      copy = null;
      throw failure(e);
    } finally {
      inUse.unlock();
    }
  }

  private void lock() {
    try {
      if (!inUse.tryLock(LONGEST_WAIT.toSeconds(), TimeUnit.SECONDS)) {
        throw new RunbookException(
            RunbookError.TARGET_THROTTLED, Text.of("git.busy", declared.project()));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RunbookException(RunbookError.TARGET_TRANSIENT, Text.of("attempt.stopping"), e);
    }
  }

  /** JGit wraps what its connection throws. Its own messages may quote the server. */
  private RuntimeException failure(IOException thrown) {
    for (Throwable cause : Throwables.getCausalChain(thrown)) {
      if (cause instanceof RuntimeException own
          && own.getClass().getName().startsWith("dev.tasuki.")) {
        return own;
      }
    }
    String said =
        OutsideText.line(
            Masks.over(client.withoutSecrets(String.valueOf(thrown.getMessage()))), 300);
    return new SystemFailure(
        new TargetFailure.Unanswered(Text.of("git.failed", declared.project(), said)));
  }
}
