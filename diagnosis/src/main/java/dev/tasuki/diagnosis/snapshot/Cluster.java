package dev.tasuki.diagnosis.snapshot;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds things in a snapshot, and keeps "does not exist" apart from "was not read". */
public final class Cluster {
  private final Snapshot snapshot;
  private final Set<String> answered;
  private final Map<String, Resource> byKey;
  private final Map<String, List<Resource>> byKind;
  private final Map<String, List<Resource>> byOwner;
  private final Map<String, List<Event>> events;

  public Cluster(Snapshot snapshot) {
    this.snapshot = snapshot;
    answered = Set.copyOf(snapshot.answered());
    byKey = snapshot.objects().stream().collect(Collectors.toMap(Resource::key, one -> one));
    byKind = snapshot.objects().stream().collect(Collectors.groupingBy(Resource::kind));
    byOwner =
        snapshot.objects().stream()
            .collect(Collectors.groupingBy(one -> one.namespace() + "/" + one.owner()));
    events =
        byKind.getOrDefault("Event", List.of()).stream()
            .map(Event::new)
            .sorted(Comparator.comparing(Event::at).reversed())
            .collect(Collectors.groupingBy(event -> event.resource().namespace()));
  }

  public Snapshot snapshot() {
    return snapshot;
  }

  public Stream<Resource> all(String kind) {
    return byKind.getOrDefault(kind, List.of()).stream();
  }

  public Stream<Resource> all(String kind, String namespace) {
    return all(kind).filter(one -> one.namespace().equals(namespace));
  }

  public Optional<Resource> find(String kind, String namespace, String name) {
    return Optional.ofNullable(byKey.get(Resource.key(kind, namespace, name)));
  }

  /** By kind and name, such as {@code Service/api}. */
  public Optional<Resource> find(String namespace, String id) {
    return find(id, namespace, "");
  }

  /** Whether every object of the kind was read. */
  public boolean hasAll(String kind, String namespace) {
    return answered.contains(Resource.key(kind, namespace, ""));
  }

  /** Whether the object is known not to exist. */
  public boolean lacks(String kind, String namespace, String name) {
    return find(kind, namespace, name).isEmpty()
        && (hasAll(kind, namespace) || answered.contains(Resource.key(kind, namespace, name)));
  }

  public Stream<Resource> ownedBy(Resource owner, String kind) {
    return byOwner.getOrDefault(owner.key(), List.of()).stream().filter(one -> one.is(kind));
  }

  /** The latest first. */
  public Stream<Event> events(String namespace) {
    return events.getOrDefault(namespace, List.of()).stream();
  }

  /** The latest first, without those of an earlier object of the same name. */
  public Stream<Event> events(Resource about) {
    return events(about.namespace()).filter(event -> event.isAbout(about));
  }

  public List<LogLine> log(Pod pod, Container container, boolean previous) {
    return snapshot.logs().getOrDefault(pod.log(container, previous).key(), List.of());
  }
}
