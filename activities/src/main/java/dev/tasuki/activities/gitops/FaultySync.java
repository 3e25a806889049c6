package dev.tasuki.activities.gitops;

import dev.tasuki.activities.git.RepositoryCopy;
import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.activities.kubernetes.control.GitSource;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.jgit.revwalk.RevCommit;

/**
 * The sync that brought a fault.
 *
 * @param before absent if the history does not reach further back
 * @param later the syncs since
 */
record FaultySync(
    GitSource.Sync sync, Optional<GitSource.Sync> before, List<GitSource.Sync> later) {
  /**
   * A controller writes a revision some time after the sync. Flux notes its time some time after
   * it.
   */
  private static final Duration LAG = Duration.ofSeconds(30);

  FaultySync {
    later = List.copyOf(later);
  }

  /** The one during which an object was changed. */
  static Optional<FaultySync> during(
      Controller deployer, List<GitSource.Sync> syncs, Instant changed) {
    boolean argo = deployer.tool() == Controller.Tool.ARGOCD;
    Stream<GitSource.Sync> near =
        syncs.stream()
            .filter(one ->
                !one.commit().isEmpty()
                    && !changed.isBefore(argo ? one.began() : one.began().minus(LAG))
                    && !changed.isAfter(one.ended().plus(LAG)));
    Optional<GitSource.Sync> found =
        argo
            ? near.reduce((_, later) -> later)
            : near.min(Comparator.comparing(one -> Duration.between(one.ended(), changed).abs()));
    return found.map(one -> at(syncs, syncs.indexOf(one)));
  }

  /** The first of the syncs that have had this commit ever since. */
  static Optional<FaultySync> bringing(GitSource source, RepositoryCopy copy, RevCommit commit)
      throws IOException {
    int first = source.syncs().size();
    while (first > 0) {
      Optional<RevCommit> synced = copy.commit(source.syncs().get(first - 1).commit());
      if (synced.isEmpty() || !copy.contains(synced.get(), commit)) {
        break;
      }
      first--;
    }
    return first == source.syncs().size()
        ? Optional.empty()
        : Optional.of(at(source.syncs(), first));
  }

  private static FaultySync at(List<GitSource.Sync> all, int index) {
    return new FaultySync(
        all.get(index),
        index == 0 ? Optional.empty() : Optional.of(all.get(index - 1)),
        all.subList(index + 1, all.size()));
  }
}
