package dev.tasuki.activities.gitops.compare;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Suppliers;
import dev.tasuki.activities.gitops.render.ClusterFacts;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.Recipe;
import dev.tasuki.activities.gitops.render.Renderer;
import dev.tasuki.activities.gitops.render.program.ChartArchives;
import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.activities.kubernetes.control.ControllerSearch;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What one piece of work needs for its renderings. It reads each object of a cluster once. */
public final class RenderingContext {
  private final Renderer renderer;
  private final ChartArchives charts;
  private final FetchedRevisions revisions;
  private final ControllerSearch controllers;
  private final Supplier<String> version;
  private final Supplier<List<String>> apiVersions;
  private final Map<List<String>, JsonNode> objects = new HashMap<>();

  /** The version and the APIs are those of the cluster that is deployed to. */
  RenderingContext(
      Renderer renderer,
      ChartArchives charts,
      FetchedRevisions revisions,
      ControllerSearch controllers,
      Supplier<String> version,
      Supplier<List<String>> apiVersions) {
    this.renderer = renderer;
    this.charts = charts;
    this.revisions = revisions;
    this.controllers = controllers;
    this.version = Suppliers.memoize(version::get);
    this.apiVersions = Suppliers.memoize(apiVersions::get);
  }

  public FetchedRevisions revisions() {
    return revisions;
  }

  public ControllerSearch controllers() {
    return controllers;
  }

  /** An object of the cluster in which a controller runs; a missing node if it cannot be read. */
  public JsonNode beside(Controller controller, String kind, String namespace, String name) {
    return objects.computeIfAbsent(
        List.of(controller.cluster(), kind, namespace, name),
        _ -> controllers.beside(controller, kind, namespace, name));
  }

  /**
   * When settings were last changed that a rendering has taken from the cluster, and of which there
   * is no history: those of a controller other than an Application, and the objects that it uses.
   */
  public Optional<Instant> lastChangeWithoutHistory(Controller top) {
    return Stream.concat(Stream.of(top.object()), objects.values().stream())
        .filter(_ -> !top.kind().equals(Controller.APPLICATION))
        .filter(one -> !one.path("kind").asText().equals("Deployment"))
        // An annotation, such as a request to reconcile, also renews the time of its writer.
        .filter(one -> one.at("/metadata/generation").asLong() != 1)
        .flatMap(RenderingContext::changesOf)
        .max(Comparator.naturalOrder());
  }

  private static Stream<Instant> changesOf(JsonNode object) {
    Instant created = ApiFields.time(object.at("/metadata/creationTimestamp"));
    return object
        .at("/metadata/managedFields")
        .valueStream()
        .filter(entry ->
            entry.path("fieldsV1").has("f:data")
                || entry
                    .at("/fieldsV1/f:spec")
                    .propertyStream()
                    .anyMatch(field -> !field.getKey().matches("f:(suspend|interval)")))
        .map(entry -> ApiFields.time(entry.path("time")))
        .filter(created::isBefore);
  }

  /** What the parents have rendered takes the place of the cluster's objects. */
  Recipe recipe(
      Controller controller, JsonNode definition, GitState state, List<JsonNode> ofParents)
      throws NotRendered {
    List<JsonNode> rendered = List.copyOf(ofParents).reversed();
    ClusterFacts cluster =
        new ClusterFacts() {
          @Override
          public JsonNode get(String kind, String namespace, String name) {
            return rendered.stream()
                .filter(one -> !kind.equals("Secret") && one.path("kind").asText().equals(kind))
                .filter(one -> one.at("/metadata/name").asText().equals(name))
                .filter(one -> one.at("/metadata/namespace").asText(namespace).equals(namespace))
                .findFirst()
                .orElseGet(() -> beside(controller, kind, namespace, name));
          }

          @Override
          public String kubernetesVersion() {
            return version.get();
          }

          @Override
          public List<String> apiVersions() {
            return apiVersions.get();
          }
        };
    return renderer.recipe(definition, state, cluster, charts);
  }
}
