package dev.tasuki.diagnosis.snapshot;

import dev.tasuki.diagnosis.log.LogEvent;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds things in a snapshot, and keeps "does not exist" apart from "was not read". */
public final class Cluster {
  private final Snapshot snapshot;
  private final Set<String> answered;
  private final Map<String, ApiObject> byKey;
  private final Map<String, List<ApiObject>> byKind;
  private final Map<String, List<ApiObject>> byOwner;
  private final Map<String, List<ApiEvent>> events = new ConcurrentHashMap<>();
  private final Map<String, Map<String, List<ApiEvent>>> eventsByName = new ConcurrentHashMap<>();

  public Cluster(Snapshot snapshot) {
    this.snapshot = snapshot;
    answered = Set.copyOf(snapshot.answered());
    byKey = snapshot.objects().stream().collect(Collectors.toMap(ApiObject::key, one -> one));
    byKind = snapshot.objects().stream().collect(Collectors.groupingBy(ApiObject::kind));
    byOwner =
        snapshot.objects().stream()
            .collect(Collectors.groupingBy(one -> one.namespace() + "/" + one.owner()));
  }

  public Snapshot snapshot() {
    return snapshot;
  }

  public Stream<ApiObject> all(String kind) {
    return byKind.getOrDefault(kind, List.of()).stream();
  }

  public Stream<ApiObject> all(String kind, String namespace) {
    return all(kind).filter(one -> one.namespace().equals(namespace));
  }

  public Optional<ApiObject> find(String kind, String namespace, String name) {
    return Optional.ofNullable(byKey.get(ApiObject.key(kind, namespace, name)));
  }

  /** By kind and name, such as {@code Service/api}. */
  public Optional<ApiObject> find(String namespace, String id) {
    return find(id, namespace, "");
  }

  /** Whether every object of the kind was read. */
  public boolean hasAll(String kind, String namespace) {
    return answered.contains(ApiObject.key(kind, namespace, ""));
  }

  /** Whether the object is known not to exist. */
  public boolean lacks(String kind, String namespace, String name) {
    return find(kind, namespace, name).isEmpty()
        && (hasAll(kind, namespace) || answered.contains(ApiObject.key(kind, namespace, name)));
  }

  public Stream<ApiObject> ownedBy(ApiObject owner, String kind) {
    return ownedBy(owner.namespace(), owner.id(), kind);
  }

  /** By the kind and name of an owner, which need not have been read. */
  public Stream<ApiObject> ownedBy(String namespace, String owner, String kind) {
    return byOwner.getOrDefault(namespace + "/" + owner, List.of()).stream()
        .filter(one -> one.is(kind));
  }

  /** Absent if it has none, or if that was not read. */
  public Optional<ApiObject> node(Pod pod) {
    return find("Node", "", pod.node());
  }

  /** The claims that a pod mounts, as far as they were read. */
  public Stream<ApiObject> claims(ApiObject pod) {
    return new Pod(pod)
        .claimNames()
        .flatMap(name -> find("PersistentVolumeClaim", pod.namespace(), name).stream());
  }

  /** The volumes that those claims are bound to. */
  public Stream<ApiObject> volumes(ApiObject pod) {
    return claims(pod)
        .flatMap(claim -> find("PersistentVolume", "", claim.text("/spec/volumeName")).stream());
  }

  public Stream<ApiObject> autoscalers(Workload workload) {
    return autoscalersByName(workload)
        .filter(one -> workload.resource().is(one.text("/spec/scaleTargetRef/kind")));
  }

  /** Also those whose target has the workload's name and another kind. */
  public Stream<ApiObject> autoscalersByName(Workload workload) {
    return all("HorizontalPodAutoscaler", workload.namespace())
        .filter(one -> one.text("/spec/scaleTargetRef/name").equals(workload.resource().name()));
  }

  /** The latest first. */
  public Stream<ApiEvent> events(String namespace) {
    return events.computeIfAbsent(namespace, this::sortedEvents).stream();
  }

  private List<ApiEvent> sortedEvents(String namespace) {
    return all("Event", namespace)
        .map(ApiEvent::new)
        .map(event -> Map.entry(event, event.at()))
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The latest first, without those of an earlier object of the same name. */
  public Stream<ApiEvent> events(ApiObject about) {
    return eventsByName
        .computeIfAbsent(
            about.namespace(),
            namespace -> events(namespace).collect(Collectors.groupingBy(ApiEvent::about)))
        .getOrDefault(about.name(), List.of())
        .stream()
        .filter(event -> event.isAbout(about));
  }

  /**
   * Whether the kubelet may have restarted a container after its status was read and before its log
   * was. That log is then of a run that has only begun, and does not say why the last one ended.
   */
  public boolean restartedWhileRead(Pod pod, Container container) {
    List<LogEvent> present = snapshot.logs().get(pod.log(container, false).key());
    if (present == null || container.running() || container.end().isEmpty()) {
      return false;
    }
    if (pod.resource().text("/spec/restartPolicy").equals("Never") && !container.sidecar()) {
      return false;
    }
    if (present.isEmpty()) {
      // A container that has just ended for the first time has no previous log to ask for.
      return !container.waiting().isEmpty();
    }
    // The kubelet reports the end in whole seconds.
    return present.stream()
        .allMatch(event -> event.since().isAfter(container.ended().plusSeconds(1)));
  }

  public List<LogEvent> log(Pod pod, Container container, boolean previous) {
    return log(pod, container, previous, LogEvent.Role.SUMMARY);
  }

  /** The oldest first. Snapshots of releases up to 0.4.0 have only summaries. */
  public List<LogEvent> log(Pod pod, Container container, boolean previous, LogEvent.Role role) {
    return snapshot.logs().getOrDefault(pod.log(container, previous).key(), List.of()).stream()
        .filter(event -> event.role() == role)
        .toList();
  }

  /** The requests that a container has served, and its regular lines that are no errors. */
  public Stream<LogEvent> work(Pod pod, Container container) {
    return Stream.concat(
            log(pod, container, false).stream()
                .filter(one -> one.answers().filter(all -> all.status() < 400).isPresent()),
            log(pod, container, false, LogEvent.Role.REMARK).stream())
        .filter(one -> one.count() >= 3 && one.since().plusSeconds(10).isBefore(one.at()));
  }
}
