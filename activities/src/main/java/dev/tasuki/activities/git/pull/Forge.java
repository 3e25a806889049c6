package dev.tasuki.activities.git.pull;

import dev.tasuki.activities.git.RemoteRepository;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.systems.github.GithubRepository;
import java.util.Optional;

/** The pull requests of one repository. */
interface Forge {
  static Forge of(RemoteRepository repository) {
    String project = repository.declared().project();
    return switch (repository.declared().system().kind()) {
      case GITHUB -> new GithubForge(new GithubRepository(repository.client(), project));
      case GITLAB -> new GitlabForge(repository.client(), project);
      case GITEA -> new GiteaForge(repository.client(), project);
      default -> throw new IllegalArgumentException(repository.declared().system().name());
    };
  }

  /** The latest one from a branch of this repository, in any state. */
  Optional<PullRequest> find(String base, String branch);

  PullRequest open(String base, String branch, String title, String body, Attempt attempt);

  void close(PullRequest request, Attempt attempt);

  /** Reads the rules of the base branch, and judges an open pull request by them. */
  MergePlan plan(PullRequest request, String base);

  /**
   * The server refuses unless this is the head.
   *
   * @param details of the head's message, which a squash would otherwise lose
   */
  void merge(
      PullRequest request, String head, MergePlan.Method method, String details, Attempt attempt);

  /** Has the server bring the base into the branch, which it may do in the background. */
  void update(PullRequest request, MergePlan.Method method, Attempt attempt);

  /** Whether a merge was refused because the branch lacks commits of the base. */
  default boolean meansOutdated(String refusal) {
    return false;
  }

  /** Absent if the server has no queues. */
  Optional<MergeQueue> queue(PullRequest request);

  /** The address of the one that brought a commit. */
  Optional<String> thatBrought(String commit);
}
