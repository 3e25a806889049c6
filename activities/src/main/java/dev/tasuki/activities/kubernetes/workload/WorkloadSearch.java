package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.read.ApiPaths;
import dev.tasuki.activities.kubernetes.read.Listing;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.activities.kubernetes.view.ManagingTools;
import dev.tasuki.activities.kubernetes.view.Metadata;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.catalogue.kubernetes.ManagedBy;
import dev.tasuki.catalogue.kubernetes.workload.InspectWorkload;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the workload behind a pod, a node or an Application of Argo CD. */
record WorkloadSearch(KubernetesClients clients, Attempt attempt) {
  private static final int MOST = 2_000;
  private static final List<Kind> KINDS =
      List.of(Kind.DEPLOYMENT, Kind.STATEFUL_SET, Kind.DAEMON_SET);

  /** The workload, or the pod itself if it has none. */
  GenericKubernetesResource find(String namespace, String of) {
    String[] parts = of.split("/", 2);
    Optional<GenericKubernetesResource> found =
        switch (parts[0]) {
          case "Node" -> evictedFrom(namespace, parts[1]);
          case "Application" -> deployedBy(namespace, parts[1]);
          case "Pod" -> Optional.of(podOrItsWorkload(namespace, parts[1]));
          case String kind -> Optional.of(object(kind, namespace, parts[1]).get());
        };
    return found
        .map(object -> above(object).orElse(object))
        .orElseThrow(() ->
            new RunbookException(RunbookError.TARGET_NOT_FOUND, Text.of("workload.not-found", of)));
  }

  /** The pod that an alert names has often been replaced. Its name begins with its owner's. */
  private GenericKubernetesResource podOrItsWorkload(String namespace, String name) {
    OneObject pod = object("Pod", namespace, name);
    String owner = name.substring(0, Math.max(0, name.lastIndexOf('-')));
    return pod.find()
        .or(() ->
            Stream.of("ReplicaSet", "StatefulSet", "DaemonSet")
                .filter(kind ->
                    !owner.isEmpty()
                        && name.matches(
                            kind.equals("StatefulSet") ? ".*-[0-9]+" : ".*-[a-z0-9]{5}"))
                .flatMap(kind -> object(kind, namespace, owner).find().stream())
                .flatMap(found ->
                    found.getKind().equals("ReplicaSet") ? owner(found).stream() : Stream.of(found))
                .findFirst())
        .orElseGet(pod::get);
  }

  private Optional<GenericKubernetesResource> above(GenericKubernetesResource object) {
    if (!object.getKind().equals("Pod")) {
      return Optional.empty();
    }
    return owner(object)
        .flatMap(owner -> owner.getKind().equals("ReplicaSet") ? owner(owner) : Optional.of(owner));
  }

  private Optional<GenericKubernetesResource> owner(HasMetadata object) {
    return Metadata.controllerOf(object.getMetadata())
        .filter(owner -> owner.getApiVersion().equals("apps/v1"))
        .flatMap(owner ->
            object(owner.getKind(), object.getMetadata().getNamespace(), owner.getName()).find())
        .filter(owner -> Metadata.ownedBy(object, owner.getMetadata().getUid()));
  }

  private Optional<GenericKubernetesResource> evictedFrom(String namespace, String node) {
    var pods = clients.reading(attempt.call()).pods();
    boolean byAddress = node.matches("[0-9.]+");
    return Listing.all(
            namespace.isEmpty() ? pods.inAnyNamespace() : pods.inNamespace(namespace),
            "status.phase=Failed" + (byAddress ? "" : ",spec.nodeName=" + node),
            "",
            MOST)
        .stream()
        .filter(pod -> PodSymptoms.view(pod).evicted())
        .filter(pod -> !byAddress || node.equals(pod.getStatus().getHostIP()))
        .map(Pod::getMetadata)
        .max(Comparator.comparing(pod -> FlatFields.moment(pod.getCreationTimestamp())))
        .flatMap(pod -> object("Pod", pod.getNamespace(), pod.getName()).find());
  }

  private Optional<GenericKubernetesResource> deployedBy(String namespace, String application) {
    KubernetesClient client = clients.reading(attempt.call());
    List<GenericKubernetesResource> deployed = new ArrayList<>();
    for (Kind kind : KINDS) {
      var all = client.genericKubernetesResources(ApiPaths.definition(kind));
      for (GenericKubernetesResource one :
          Listing.all(
              namespace.isEmpty() ? all.inAnyNamespace() : all.inNamespace(namespace),
              "",
              "",
              MOST)) {
        ManagedBy by = ManagingTools.of(one);
        if (by.tool().equals("argocd") && by.name().equals(application)) {
          // Items of a list do not say their kind.
          one.setKind(kind.word());
          deployed.add(one);
        }
      }
    }
    return deployed.stream().min(Comparator.comparing(one -> RolloutProgress.of(one).done()));
  }

  private OneObject object(String kind, String namespace, String name) {
    return new OneObject(
        clients, attempt, Workloads.place(InspectWorkload.CONTRACT.name(), kind, namespace, name));
  }
}
