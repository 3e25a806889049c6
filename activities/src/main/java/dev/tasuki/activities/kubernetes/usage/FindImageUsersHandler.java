package dev.tasuki.activities.kubernetes.usage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ProtectedObjects;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.catalogue.kubernetes.usage.FindImageUsers.Input;
import dev.tasuki.catalogue.kubernetes.usage.FindImageUsers.Output;
import dev.tasuki.catalogue.kubernetes.usage.FindImageUsers.Use;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.protocol.activity.ActionCall;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares an image with the containers of all pods and of all templates. */
public record FindImageUsersHandler(KubernetesClients clients)
    implements ReadingHandler<Input, Output> {
  /** A container of a pod or of a template. */
  private record Seen(ApiObject in, String workload, String pointer, String imageId) {
    String image() {
      return in.text(pointer + "/image");
    }

    ImageName name() {
      return ImageName.ofContainer(image(), imageId);
    }

    String place() {
      return in.namespace() + "/" + workload;
    }

    /** The same for a container of a template and for those that were made from it. */
    String key() {
      return String.join(" ", place(), in.text(pointer + "/name"), image());
    }
  }

  @Override
  public Output read(Input input, Attempt attempt) {
    List<Seen> all =
        containers(new ClusterInventory(clients.reading(attempt.call())), input.namespace());
    ImageName wanted = ImageName.of(input.image());
    if (wanted.digest().isEmpty() || !input.except().endsWith(wanted.digest())) {
      all.removeIf(one -> one.image().equals(input.except()));
    }
    Set<String> digests = new HashSet<>();
    Set<String> references = new HashSet<>();
    for (Seen one : all) {
      if (wanted.means(one.name()) && !one.name().digest().isEmpty()) {
        digests.add(one.name().digest());
        references.add(one.image());
      }
    }
    // Assume that a container without a digest yet will pull the same image as others with that
    // reference.
    Predicate<Seen> hasIt =
        one ->
            wanted.means(one.name())
                || digests.contains(one.name().digest())
                || (one.name().digest().isEmpty() && references.contains(one.image()));
    List<Use> uses = new ArrayList<>();
    Set<String> uncertain = new TreeSet<>();
    for (List<Seen> same :
        all.stream()
            .collect(Collectors.groupingBy(Seen::key, TreeMap::new, Collectors.toList()))
            .values()) {
      Optional<Seen> found = same.stream().filter(hasIt).findFirst();
      if (found.isPresent()) {
        uses.add(use(found.get(), same.getLast(), attempt.call()));
      } else if (wanted.mayMean(same.getFirst().name())) {
        uncertain.add(same.getFirst().place());
      }
    }
    return new Output(uses, List.copyOf(uncertain));
  }

  private Use use(Seen found, Seen template, ActionCall call) {
    String namespace = found.in().namespace();
    boolean changeable =
        ClusterInventory.rolls(template.in().id())
            && ProtectedObjects.allowsWorkload(clients, call, namespace, template.in().labels());
    return new Use(
        call.target().name(),
        namespace,
        found.workload(),
        FlatFields.text(found.image(), FlatFields.TEXT),
        found.in().is("Pod") ? found.in().name() : "",
        changeable ? template.pointer() + "/image" : "");
  }

  /** Those of pods come before those of templates. */
  private static List<Seen> containers(ClusterInventory inventory, String namespace) {
    List<Seen> all = new ArrayList<>();
    for (Pod pod : inventory.pods(namespace)) {
      if (!pod.quarantined()) {
        ClusterInventory.containers(pod.resource())
            .forEach((pointer, container) ->
                all.add(
                    new Seen(pod.resource(), pod.workload(), pointer, imageId(pod, container))));
      }
    }
    for (ApiObject workload : inventory.workloads(namespace)) {
      ClusterInventory.containers(workload)
          .keySet()
          .forEach(pointer -> all.add(new Seen(workload, workload.id(), pointer, "")));
    }
    return all;
  }

  private static String imageId(Pod pod, JsonNode container) {
    return Stream.of("/status/containerStatuses", "/status/initContainerStatuses")
        .flatMap(list -> pod.resource().list(list).stream())
        .filter(status -> status.path("name").equals(container.path("name")))
        .map(status -> status.path("imageID").asText())
        .findFirst()
        .orElse("");
  }
}
