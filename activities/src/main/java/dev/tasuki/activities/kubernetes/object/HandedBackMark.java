package dev.tasuki.activities.kubernetes.object;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.view.Metadata;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets a run apply again the fields that it has applied and then handed back to Helm. Its undo
 * would otherwise conflict with Helm, and no gate covers an undo.
 *
 * <p>The annotation has the digest of the run, the time of Helm's last write, and the digests of
 * the fields.
 */
final class HandedBackMark {
  static final String ANNOTATION = "tasuki.dev/handed-back";
  private static final int MOST = 500;

  private final String run;
  private final HelmFields helm;
  private final List<String> words;

  HandedBackMark(GenericKubernetesResource found, HelmFields helm, Attempt attempt) {
    this.run = ManagedField.of(RunMark.of(attempt.call().run())).digest();
    this.helm = helm;
    List<String> written = List.of(Metadata.annotation(found, ANNOTATION).split(" ", -1));
    this.words = written.size() > 2 && written.getFirst().equals(run) ? written : List.of(run, "");
  }

  /** The annotation once these fields have been handed back too. */
  String with(Set<String> digests) {
    Stream<String> all =
        Stream.concat(digests.stream(), words.stream().skip(2)).distinct().limit(MOST);
    return Stream.concat(Stream.of(run, helm.time()), all).collect(Collectors.joining(" "));
  }

  /**
   * Whether an apply takes nothing but fields that this run has handed back.
   *
   * @param forced the object after the apply, by a dry run with force
   * @param evenAfterUpgrade whether that also holds if Helm has written the object since
   */
  boolean covers(
      List<Ownership> taken, GenericKubernetesResource forced, boolean evenAfterUpgrade) {
    Set<String> lost = new TreeSet<>(helm.digests());
    HelmFields.of(forced).ifPresent(after -> lost.removeAll(after.digests()));
    return words.size() > 2
        && taken.stream().allMatch(one -> one.manager().equals(helm.manager()))
        && words.containsAll(lost)
        && (evenAfterUpgrade || words.get(1).equals(helm.time()));
  }
}
