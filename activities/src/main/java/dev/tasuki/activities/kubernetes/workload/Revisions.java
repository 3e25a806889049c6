package dev.tasuki.activities.kubernetes.workload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.read.Listing;
import dev.tasuki.activities.kubernetes.view.Metadata;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.diagnosis.change.Revision;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** The templates that a workload had: of a Deployment in its ReplicaSets, else in revisions. */
final class Revisions {
  static final String DEPLOYMENT_REVISION = "deployment.kubernetes.io/revision";

  private static final int MOST = 1_000;

  private final KubernetesClient client;

  Revisions(KubernetesClient client) {
    this.client = client;
  }

  /** Its template as it was asked for. */
  static SortedMap<String, Object> template(Revision revision) {
    return Templates.asAskedFor(
        revision.podTemplate().isObject() ? Json.tree(revision.podTemplate()) : Map.of());
  }

  /**
   * The one to go back to.
   *
   * @param asked 0 for the latest whose template is another than the present one
   * @throws RunbookException {@code TARGET_INVALID} if it is not kept
   */
  Revision wanted(GenericKubernetesResource workload, ObjectPlace place, long asked) {
    SortedMap<String, Object> present =
        Templates.asAskedFor(Json.tree(Workloads.template(workload)));
    List<Revision> all = of(workload);
    return all.stream()
        .filter(one -> asked == 0 ? !template(one).equals(present) : one.number() == asked)
        .max(Comparator.comparingLong(Revision::number))
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.TARGET_INVALID,
                asked == 0
                    ? Text.of("revision.none", place.shown())
                    : Text.of(
                        "revision.unknown",
                        place.shown(),
                        asked,
                        all.stream()
                            .map(one -> String.valueOf(one.number()))
                            .sorted()
                            .collect(Collectors.joining(", ")))));
  }

  List<Revision> of(GenericKubernetesResource workload) {
    boolean deployment = Kind.DEPLOYMENT.word().equals(workload.getKind());
    ResourceDefinitionContext kept =
        new ResourceDefinitionContext.Builder()
            .withGroup("apps")
            .withVersion("v1")
            .withKind(deployment ? "ReplicaSet" : "ControllerRevision")
            .withPlural(deployment ? "replicasets" : "controllerrevisions")
            .withNamespaced(true)
            .build();
    return Listing.all(
            client
                .genericKubernetesResources(kept)
                .inNamespace(workload.getMetadata().getNamespace()),
            "",
            Workloads.selector(workload),
            MOST)
        .stream()
        .filter(one -> Metadata.ownedBy(one, workload.getMetadata().getUid()))
        .map(one -> revision(kept.getKind(), one))
        .toList();
  }

  private static Revision revision(String kind, GenericKubernetesResource read) {
    ObjectNode json = Json.mapper().valueToTree(read.getAdditionalProperties());
    json.put("kind", kind).set("metadata", Json.mapper().valueToTree(read.getMetadata()));
    return Revision.of(new ApiObject(json), List.of());
  }
}
