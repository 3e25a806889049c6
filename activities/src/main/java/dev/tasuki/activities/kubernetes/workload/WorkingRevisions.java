package dev.tasuki.activities.kubernetes.workload;

import com.google.common.base.Suppliers;
import dev.tasuki.activities.kubernetes.read.Listing;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.diagnosis.change.Revision;
import dev.tasuki.diagnosis.change.RevisionHistory;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Reads from a cluster what {@link RevisionHistory#lastWorking} needs to know. */
record WorkingRevisions(KubernetesClient client, WorkloadPods pods, Instant now) {
  private static final int EVENTS = 5_000;

  /** The one to go back to; the newest if none is known to be better. */
  Optional<Revision> last(RevisionHistory history) {
    List<Revision> earlier = history.otherReleases(pods.present());
    if (earlier.size() < 2) {
      return earlier.stream().findFirst();
    }
    String rolledOut = Tree.text(pods.workload(), "status", "currentRevision");
    Supplier<List<String>> backedOff = Suppliers.memoize(this::backedOff);
    return history
        .lastWorking(pods.present(), rolledOut, this::serves, one -> failed(one, backedOff.get()))
        .or(() -> Optional.of(earlier.getFirst()));
  }

  boolean serves(Revision revision) {
    return pods.serving(now).stream().anyMatch(pod -> WorkloadPods.isOf(pod, revision));
  }

  private boolean failed(Revision revision, List<String> backedOff) {
    List<Pod> own = pods.live().stream().filter(pod -> WorkloadPods.isOf(pod, revision)).toList();
    return own.stream().anyMatch(pod -> !PodFields.ready(pod) && PodHealth.failed(pod))
        || backedOff.stream()
            .anyMatch(Pattern.compile(Workloads.generated(revision.name())).asMatchPredicate());
  }

  /**
   * Events outlive their pods by an hour. Returns no pods if an older role does not allow reading
   * events.
   */
  private List<String> backedOff() {
    try {
      return Listing.all(
              client.v1().events().inNamespace(pods.workload().getMetadata().getNamespace()),
              "involvedObject.kind=Pod,reason=BackOff",
              "",
              EVENTS)
          .stream()
          .map(Event::getInvolvedObject)
          .map(pod -> String.valueOf(pod.getName()))
          .toList();
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      return List.of();
    }
  }
}
