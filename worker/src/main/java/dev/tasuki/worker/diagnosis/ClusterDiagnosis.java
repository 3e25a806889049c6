package dev.tasuki.worker.diagnosis;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.tasuki.activities.diagnosis.ClusterSurvey;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.fixes.TeamRow;
import dev.tasuki.diagnosis.Diagnoser;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.values.error.RunbookException;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * What is broken in a whole cluster. Namespaces are diagnosed one after the other, the likeliest to
 * be broken first, for as long as there is time.
 *
 * @param namespaces those that were diagnosed, the worst first
 * @param skipped those that were not; only their numbers of pods are known
 */
record ClusterDiagnosis(
    Instant at,
    List<String> nodesNotReady,
    List<OfNamespace> namespaces,
    List<ClusterSurvey.NamespaceState> skipped,
    List<String> unread) {
  record OfNamespace(String namespace, @JsonUnwrapped Diagnose.Output diagnosis) {
    boolean isBroken() {
      return diagnosis.harmed() || !diagnosis.causes().isEmpty();
    }
  }

  /**
   * Of a cluster.
   *
   * @param timeIsUp no further namespace is begun once this is true
   */
  static ClusterDiagnosis of(
      ClusterSurvey survey,
      List<TeamRow> teamRows,
      Function<String, Snapshot> gather,
      BooleanSupplier timeIsUp) {
    List<OfNamespace> diagnosed = new ArrayList<>();
    List<ClusterSurvey.NamespaceState> skipped = new ArrayList<>();
    List<String> unread = new ArrayList<>(survey.unread());
    for (ClusterSurvey.NamespaceState namespace : survey.namespaces()) {
      if (!diagnosed.isEmpty() && timeIsUp.getAsBoolean()) {
        skipped.add(namespace);
        continue;
      }
      try {
        Diagnose.Output found = Diagnoser.of(gather.apply(namespace.name()), teamRows);
        diagnosed.add(new OfNamespace(namespace.name(), found));
        found.unread().forEach(one -> unread.add(one.what()));
      } catch (KubernetesClientException | RunbookException podsWereNotListed) {
        skipped.add(namespace);
        unread.add(namespace.name() + "/Pod");
      }
    }
    // The sort is stable, so that the order of the survey decides between equals.
    diagnosed.sort(
        Comparator.comparing((OfNamespace one) -> !one.diagnosis().harmed())
            .thenComparing(one -> !one.isBroken()));
    return new ClusterDiagnosis(
        Instant.now(),
        survey.nodesNotReady(),
        diagnosed,
        skipped,
        unread.stream().distinct().toList());
  }

  boolean isBroken() {
    return !nodesNotReady.isEmpty()
        || namespaces.stream().anyMatch(OfNamespace::isBroken)
        || skipped.stream().anyMatch(one -> !one.lackingPods().isEmpty());
  }
}
