package dev.tasuki.activities.diagnosis;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.diagnosis.metrics.MetricSource;
import dev.tasuki.activities.kubernetes.control.ApplicationSearch;
import dev.tasuki.activities.kubernetes.read.LogReads;
import dev.tasuki.activities.kubernetes.read.ObjectReads;
import dev.tasuki.diagnosis.LogExtent;
import dev.tasuki.diagnosis.errors.ErrorTable;
import dev.tasuki.diagnosis.log.LogDigest;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.log.LogLine;
import dev.tasuki.diagnosis.path.TeamKnowledge;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** Sends one read of a snapshot, and keeps only what may be kept of its answer. */
record SnapshotReads(
    KubernetesClient client,
    ApplicationSearch applications,
    Redaction redaction,
    MetricSource metrics,
    InstantSource clock) {
  private static final int OBJECTS = 3_000;
  private static final int NODES = 300;

  private static final String RUNNING = "status.phase!=Succeeded,status.phase!=Failed";

  /** How many finished pods are kept if there are too many pods in total. */
  private static final int ENDED = 300;

  /**
   * What a read gave.
   *
   * @param whole false if a list had more than is read
   */
  record Answer(
      List<ApiObject> objects,
      Optional<List<LogEvent>> log,
      boolean whole,
      MetricSource.Found metrics) {
    Answer(List<ApiObject> objects, Optional<List<LogEvent>> log, boolean whole) {
      this(objects, log, whole, MetricSource.Found.NOTHING);
    }
  }

  Answer read(Read read, TeamKnowledge knowledge) {
    return switch (read) {
      case Read.All all -> all.kind().equals("Pod") ? pods(all) : list(all, "");
      case Read.One one -> one.kind().equals("Application") ? application(one) : get(one);
      case Read.Metrics series ->
          new Answer(
              List.of(),
              Optional.empty(),
              true,
              metrics.read(series, knowledge.signals(series.scope().namespace()), clock.instant()));
      case Read.LogEnd end -> read(LogExtent.first(end), knowledge);
      case Read.CustomKinds _ ->
          new Answer(new CustomReads(client, redaction).kinds(), Optional.empty(), true);
      case Read.Custom custom ->
          new Answer(new CustomReads(client, redaction).list(custom), Optional.empty(), true);
    };
  }

  Answer read(LogExtent back, TeamKnowledge knowledge) {
    return new Answer(
        List.of(), Optional.of(log(back, knowledge.table(back.log().namespace()))), true);
  }

  /** Thousands of pods that have ended must not crowd out those that run. */
  private Answer pods(Read.All read) {
    Answer all = list(read, "");
    List<ApiObject> ended = all.objects().stream().filter(pod -> !new Pod(pod).live()).toList();
    if (all.whole() || ended.size() <= ENDED) {
      return all;
    }
    Answer running = list(read, RUNNING);
    Stream<ApiObject> latest =
        ended.stream().sorted(Comparator.comparing(ApiObject::created).reversed()).limit(ENDED);
    return new Answer(
        Stream.concat(running.objects().stream(), latest).toList(),
        Optional.empty(),
        running.whole());
  }

  private Answer list(Read.All read, String fields) {
    int most = read.kind().equals("Node") ? NODES : OBJECTS;
    List<ApiObject> kept = new ArrayList<>();
    try {
      return new Answer(
          new ObjectReads(client)
              .list(
                  definition(read.kind(), read.namespace()),
                  new ObjectReads.Wanted(read.namespace(), fields, "", most),
                  item -> {
                    kept.add(redaction.of(read.kind(), item));
                    return kept.getLast();
                  }),
          Optional.empty(),
          true);
    } catch (RunbookException e) {
      if (e.error() != RunbookError.TARGET_INVALID || kept.isEmpty()) {
        throw e;
      }
      return new Answer(kept, Optional.empty(), false);
    }
  }

  /** The rules look for it in the namespace that they asked for, wherever Argo CD runs. */
  private Answer application(Read.One read) {
    Optional<ObjectNode> found =
        applications.only(read.namespace(), read.name()).map(ApplicationSearch.Found::object);
    found.ifPresent(one -> one.withObjectProperty("metadata").put("namespace", read.namespace()));
    return new Answer(
        found.map(one -> redaction.of(read.kind(), one)).stream().toList(), Optional.empty(), true);
  }

  private Answer get(Read.One read) {
    ObjectReads reads = new ObjectReads(client);
    ResourceDefinitionContext of = definition(read.kind(), read.namespace());
    Optional<ObjectNode> object =
        read.kind().equals("Secret")
            ? reads.metadata(of, read.namespace(), read.name())
            : reads.get(of, read.namespace(), read.name());
    return new Answer(
        object.map(one -> redaction.of(read.kind(), one)).stream().toList(),
        Optional.empty(),
        true);
  }

  private List<LogEvent> log(LogExtent back, ErrorTable table) {
    Read.LogEnd read = back.log();
    String path =
        "/api/v1/namespaces/%s/pods/%s/log?container=%s&previous=%s&timestamps=true&tailLines=%d%s"
            .formatted(
                read.namespace(),
                read.pod(),
                read.container(),
                read.previous(),
                back.lines(),
                read.anyAge() ? "" : "&sinceSeconds=" + back.age().toSeconds());
    LogDigest digest = new LogDigest(table);
    AtomicReference<Instant> last = new AtomicReference<>(Instant.EPOCH);
    AtomicInteger lines = new AtomicInteger();
    LogReads.eachLine(
        client,
        path,
        written -> {
          // The kubelet answers 200 with its own complaint if the runtime has dropped the
          // container.
          if (written.startsWith("unable to retrieve container logs")) {
            throw new KubernetesClientException(written);
          }
          LogLine line = LogLine.of(written, last.get());
          last.set(line.at());
          digest.add(line);
          lines.incrementAndGet();
        });
    List<LogEvent> events = digest.eventsOfAllRoles();
    Optional<LogEvent> cut =
        events.stream()
            .map(LogEvent::since)
            .min(Comparator.naturalOrder())
            .filter(_ -> lines.get() >= back.lines())
            .map(LogEvent::cut);
    return Stream.concat(events.stream(), cut.stream()).toList();
  }

  private static ResourceDefinitionContext definition(String kind, String namespace) {
    String group =
        switch (kind) {
          case "Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "ControllerRevision" ->
              "apps";
          case "Job", "CronJob" -> "batch";
          case "EndpointSlice" -> "discovery.k8s.io";
          case "Ingress", "NetworkPolicy" -> "networking.k8s.io";
          case "HorizontalPodAutoscaler" -> "autoscaling";
          case "Role", "RoleBinding" -> "rbac.authorization.k8s.io";
          case "PodDisruptionBudget" -> "policy";
          case "StorageClass" -> "storage.k8s.io";
          case "ValidatingWebhookConfiguration", "MutatingWebhookConfiguration" ->
              "admissionregistration.k8s.io";
          default -> "";
        };
    String version = group.equals("autoscaling") ? "v2" : "v1";
    return new ResourceDefinitionContext.Builder()
        .withGroup(group)
        .withVersion(version)
        .withKind(kind)
        .withPlural(
            kind.toLowerCase(Locale.ROOT).replaceFirst("y$", "ie").replaceFirst("ss$", "sse") + "s")
        .withNamespaced(!namespace.isEmpty())
        .build();
  }
}
