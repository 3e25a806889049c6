package dev.tasuki.activities.gitops;

import dev.tasuki.activities.git.GitRepositories;
import dev.tasuki.activities.git.RemoteRepository;
import dev.tasuki.activities.git.RepositoryCopy;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.activities.kubernetes.control.ControllerSearch;
import dev.tasuki.activities.kubernetes.control.GitSource;
import dev.tasuki.catalogue.gitops.ReadSyncStatus;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.jgit.revwalk.RevCommit;

/** Compares what a controller has fetched and applied with a commit. */
public record ReadSyncStatusHandler(
    KubernetesClients clients, GitRepositories repositories, InstantSource clock)
    implements ReadingHandler<ReadSyncStatus.Input, ReadSyncStatus.Output> {
  @Override
  public ReadSyncStatus.Output read(ReadSyncStatus.Input input, Attempt attempt) {
    RemoteRepository repository = repositories.named(input.repository(), attempt.call().target());
    ControllerSearch controllers = new ControllerSearch(clients, attempt.call());
    List<Controller> chain = chainUpTo(input, controllers);
    List<GitSource> sources =
        (chain.isEmpty()
                ? controllers.sourcesOf(input.kind(), input.namespace(), input.name())
                : controllers.sourcesOf(chain.getLast()))
            .stream()
                .filter(one -> repository.declared().hasAddress(one.url()))
                .filter(one -> one.branch().isEmpty() || one.branch().equals(input.base()))
                .toList();
    if (sources.isEmpty()) {
      throw new RunbookException(
          RunbookError.TARGET_NOT_FOUND, Text.of("gitops.no-source", input.kind(), input.name()));
    }
    List<Controller> below = chain.reversed().stream().skip(1).toList();
    if (input.commit().isEmpty()) {
      return new CommitArrival(sources, below, input.object(), _ -> false)
          .status("", clock.instant());
    }
    return repository.work(copy -> {
      var _ = copy.head(input.base());
      List<GitSource> following = following(sources, input.base(), copy);
      Set<String> withCommit = withCommit(following, input.commit(), copy);
      return new CommitArrival(following, below, input.object(), withCommit::contains)
          .status(input.commit(), clock.instant());
    });
  }

  /** From the Application below up to the named parent; empty if the input names no parent. */
  private static List<Controller> chainUpTo(
      ReadSyncStatus.Input input, ControllerSearch controllers) {
    if (input.below().isEmpty()) {
      return List.of();
    }
    String[] below = input.below().split("/", 2);
    List<Controller> chain =
        controllers.ofDeployer(Controller.APPLICATION, below[0], below[1]).chain();
    for (int i = 0; i < chain.size(); i++) {
      if (chain.get(i).is(input.kind(), input.namespace(), input.name())) {
        return chain.subList(0, i + 1);
      }
    }
    return List.of();
  }

  /** Beside a source that names the branch, one that follows HEAD may follow another branch. */
  private static List<GitSource> following(
      List<GitSource> sources, String base, RepositoryCopy copy) throws IOException {
    List<GitSource> named = sources.stream().filter(one -> !one.branch().isEmpty()).toList();
    return named.isEmpty() || named.size() == sources.size() || copy.defaultBranch().equals(base)
        ? sources
        : named;
  }

  /** Those of the revisions in the controller's status that contain the commit. */
  private static Set<String> withCommit(List<GitSource> sources, String commit, RepositoryCopy copy)
      throws IOException {
    Set<String> found = new HashSet<>();
    Optional<RevCommit> wanted = copy.commit(commit);
    for (GitSource source : sources) {
      for (String revision :
          List.of(source.seen(), source.applied(), CommitArrival.deployed(source))) {
        Optional<RevCommit> known = copy.commit(revision);
        if (wanted.isPresent() && known.isPresent() && copy.contains(known.get(), wanted.get())) {
          found.add(revision);
        }
      }
    }
    return found;
  }
}
