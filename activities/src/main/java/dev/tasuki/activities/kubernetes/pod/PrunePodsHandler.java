package dev.tasuki.activities.kubernetes.pod;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.Effects;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.object.ProtectedObjects;
import dev.tasuki.activities.kubernetes.object.Resumed;
import dev.tasuki.activities.kubernetes.read.Listing;
import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.catalogue.kubernetes.PrunePods;
import dev.tasuki.catalogue.kubernetes.PrunePods.Input;
import dev.tasuki.catalogue.kubernetes.PrunePods.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Deletes pods that have ended. */
public record PrunePodsHandler(KubernetesClients clients, InstantSource clock)
    implements PreparingHandler<Input, Output> {
  /** Name and UID of the pod whose deletion was sent last. */
  private static final String ASKED = "asked";

  private static final String COUNT = "count";
  private static final String DELETED = "deleted";
  private static final int READ = 5_000;
  private static final int SHOWN = 15;

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    List<Pod> pods = ended(input, attempt);
    List<String> names = pods.stream().map(pod -> pod.getMetadata().getName()).toList();
    return Prepared.inSteps(
            Map.of(PrunePods.PODS, names), () -> effects(input, pods), () -> prune(pods, attempt))
        .afterLoss(Map.of(PrunePods.PODS, Resumed.atMost(attempt.call(), PrunePods.PODS, names)));
  }

  private static List<Text> effects(Input input, List<Pod> pods) {
    List<Text> effects = new ArrayList<>();
    effects.add(
        pods.size() == 1
            ? Text.of("pods.deletes.one", input.namespace())
            : Text.of("pods.deletes", pods.size(), input.namespace()));
    effects.addAll(
        Effects.first(SHOWN, pods.stream().map(pod -> Text.literal(shown(pod))).toList()));
    return effects;
  }

  private Outcome<Output> prune(List<Pod> pods, Attempt attempt) {
    SortedMap<String, Object> earlier =
        attempt.call().hint().<SortedMap<String, Object>>map(TreeMap::new).orElseGet(TreeMap::new);
    List<String> deleted = new ArrayList<>(Tree.texts(earlier, DELETED));
    long count = Tree.number(earlier, COUNT);
    String asked = Tree.text(earlier, ASKED);
    if (!asked.isEmpty() && pods.stream().map(PrunePodsHandler::key).noneMatch(asked::equals)) {
      // Its answer was lost, and it is gone.
      deleted.add(asked.substring(0, asked.indexOf('/')));
      count++;
    }
    for (Pod pod : pods) {
      attempt.progress(
          Map.of(DELETED, AnswerLimits.some(deleted), COUNT, count, ASKED, key(pod)),
          Text.of("prune.progress", count, pod.getMetadata().getName()));
      if (deleted(pod, attempt)) {
        deleted.add(pod.getMetadata().getName());
        count++;
      }
    }
    return new Outcome<>(new Output(count > 0, AnswerLimits.some(deleted), count), count > 0);
  }

  private static String key(Pod pod) {
    return pod.getMetadata().getName() + "/" + pod.getMetadata().getUid();
  }

  /** False for one that is gone, or whose name another pod has by now. */
  private boolean deleted(Pod pod, Attempt attempt) {
    try {
      return new OneObject(clients, attempt, place(pod))
          .deleteAnyVersion(pod.getMetadata().getUid(), "Background", Optional.empty());
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
        throw e;
      }
      return false;
    }
  }

  private static ObjectPlace place(Pod pod) {
    return place(pod.getMetadata().getNamespace(), pod.getMetadata().getName());
  }

  private static ObjectPlace place(String namespace, String name) {
    return ObjectPlace.of(Kind.POD, namespace, name);
  }

  private static String shown(Pod pod) {
    String reason = pod.getStatus().getReason();
    return "%s: %s%s"
        .formatted(
            pod.getMetadata().getName(),
            pod.getStatus().getPhase(),
            reason == null ? "" : ", " + AnswerLimits.text(reason));
  }

  /** By name. */
  private List<Pod> ended(Input input, Attempt attempt) {
    Instant latest = clock.instant().minus(input.olderThan());
    List<Pod> ended =
        Listing.all(
                clients.reading(attempt.call()).pods().inNamespace(input.namespace()),
                input.succeeded() ? "" : "status.phase=Failed",
                input.selector(),
                READ)
            .stream()
            .filter(PodFields::finished)
            .filter(pod -> !PodFields.terminating(pod))
            .filter(pod -> !ofJob(pod))
            .filter(pod -> !endedAt(pod).isAfter(latest))
            .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
            .toList();
    ProtectedObjects.check(
        clients, attempt.call(), contract().name(), place(input.namespace(), ""), Optional.empty());
    for (Pod pod : ended) {
      ProtectedObjects.check(
          clients, attempt.call(), contract().name(), place(pod), Optional.of(pod));
    }
    if (ended.size() > PrunePods.MOST) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("pods.too-many", input.namespace(), ended.size(), PrunePods.MOST));
    }
    return ended;
  }

  /** A Job counts its pods: one that is deleted is made again. */
  private static boolean ofJob(Pod pod) {
    List<OwnerReference> owners = pod.getMetadata().getOwnerReferences();
    return owners != null && owners.stream().anyMatch(owner -> "Job".equals(owner.getKind()));
  }

  /**
   * When the pod's last container ended. For a pod that no node ran, such as an evicted pod, this
   * is its start time.
   */
  private static Instant endedAt(Pod pod) {
    Stream<Instant> ends =
        pod.getStatus().getContainerStatuses().stream()
            .map(ContainerStatus::getState)
            .filter(state -> state != null && state.getTerminated() != null)
            .map(state -> FlatFields.moment(state.getTerminated().getFinishedAt()));
    Instant started = FlatFields.moment(pod.getStatus().getStartTime());
    Instant made = FlatFields.moment(pod.getMetadata().getCreationTimestamp());
    return Stream.concat(ends, Stream.of(started, made))
        .max(Comparator.naturalOrder())
        .orElse(made);
  }
}
