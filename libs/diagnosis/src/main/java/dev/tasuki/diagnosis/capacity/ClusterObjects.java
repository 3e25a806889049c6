package dev.tasuki.diagnosis.capacity;

import dev.tasuki.diagnosis.snapshot.ApiEvent;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Objects from all namespaces of a cluster, at one time.
 *
 * @param unread the kinds that could not be read
 */
public record ClusterObjects(Instant at, List<ApiObject> objects, List<String> unread) {
  public ClusterObjects {
    objects = List.copyOf(objects);
    unread = List.copyOf(unread);
  }

  Stream<ApiObject> all(String kind) {
    return objects.stream().filter(one -> one.is(kind));
  }

  /** Those that have neither ended nor been deleted. */
  Stream<Pod> pods() {
    return all("Pod").map(Pod::new).filter(Pod::live);
  }

  /** Those that take new pods. */
  Stream<ApiObject> openNodes() {
    return all("Node")
        .filter(node ->
            node.condition("Ready", "True").isPresent()
                && !node.at("/spec/unschedulable").asBoolean());
  }

  /** Those of the last 15 minutes, the latest first. */
  Stream<ApiEvent> warnings() {
    return all("Event")
        .map(ApiEvent::new)
        .filter(event -> !older(event.at(), Duration.ofMinutes(15)))
        .sorted(Comparator.comparing(ApiEvent::at).reversed());
  }

  boolean older(Instant time, Duration age) {
    return time.isBefore(at.minus(age));
  }

  /** Empty if everything was read. */
  Text gaps() {
    return unread.isEmpty() ? Text.EMPTY : Text.of("capacity.unread", String.join(", ", unread));
  }
}
