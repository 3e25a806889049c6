package dev.tasuki.sandbox.controlplane;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.processes.Await;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Writes objects of any kind as an administrator. These writes are not recorded as changes by a
 * run.
 */
public final class ClusterEditor {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private static final String DEFINITIONS =
      "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

  private final RunningCluster plane;
  private final ApiServer api;

  ClusterEditor(RunningCluster plane, ApiServer api) {
    this.plane = plane;
    this.api = api;
  }

  /** Creates an object and its namespace, or merges into it. Its status is written too. */
  public void apply(JsonNode object) {
    write(object, "");
    if (object.has("status")) {
      patchStatus(path(object), object.path("status"));
    }
  }

  /** The same without the status, under the name of a field manager. */
  public void applyAs(String manager, JsonNode object) {
    write(object, "?fieldManager=" + manager);
  }

  /** The object that has the kind, the namespace and the name of this one. */
  public Optional<JsonNode> find(JsonNode object) {
    return api.find(path(object));
  }

  private void write(JsonNode object, String query) {
    String namespace = object.at("/metadata/namespace").asText();
    if (!namespace.isEmpty() && !api.ok("/api/v1/namespaces/" + namespace)) {
      new ServiceAccounts(api, plane.admin()).namespace(namespace);
    }
    if (!patch(path(object) + query, object)) {
      api.create(list(object) + query, object);
    }
  }

  private String path(JsonNode object) {
    return list(object) + "/" + object.at("/metadata/name").asText();
  }

  private String list(JsonNode object) {
    String namespace = object.at("/metadata/namespace").asText();
    String version = object.path("apiVersion").asText();
    String kind = object.path("kind").asText();
    return root(version)
        + (namespace.isEmpty() ? "/" : "/namespaces/" + namespace + "/")
        + resource(version, kind)
            .orElseThrow(() -> new IllegalStateException(version + " has no kind " + kind));
  }

  /** Sends a JSON merge patch; false if nothing is at the path. */
  public boolean patch(String path, Object patch) {
    return api.patch(path, patch);
  }

  /** Whether the status is a subresource or not. */
  public void patchStatus(String path, JsonNode status) {
    if (!patch(path + "/status", Map.of("status", status))) {
      patch(path, Map.of("status", status));
    }
  }

  public void delete(String path) {
    api.delete(path);
  }

  /** The path of an object that the API server has listed. */
  public String pathOf(JsonNode list, JsonNode item) {
    String version = list.path("apiVersion").asText();
    String namespace = item.at("/metadata/namespace").asText();
    return "%s%s/%s/%s"
        .formatted(
            root(version),
            namespace.isEmpty() ? "" : "/namespaces/" + namespace,
            resource(version, list.path("kind").asText().replaceFirst("List$", "")).orElseThrow(),
            item.at("/metadata/name").asText());
  }

  /**
   * Defines a kind whose objects may hold any fields, and waits until it is served.
   *
   * @param scope {@code Namespaced} or {@code Cluster}
   * @param status whether the status is a subresource
   */
  public void define(String apiVersion, String kind, String scope, boolean status) {
    String plural =
        kind.toLowerCase(Locale.ROOT)
                .replaceFirst("[sx]$", "$0e")
                .replaceFirst("(?<![aeiou])y$", "ie")
            + "s";
    int slash = apiVersion.indexOf('/');
    String definition =
        """
        {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
         "metadata": {"name": "%1$s.%2$s", "annotations": {"api-approved.kubernetes.io": "unapproved"}},
         "spec": {"group": "%2$s", "scope": "%3$s", "names": {"kind": "%4$s", "plural": "%1$s"},
          "versions": [{"name": "%5$s", "served": true, "storage": true, "subresources": {%6$s},
           "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}
        """
            .formatted(
                plural,
                apiVersion.substring(0, slash),
                scope,
                kind,
                apiVersion.substring(slash + 1),
                status ? "\"status\": {}" : "");
    JsonNode wanted = Json.read(definition, JsonNode.class);
    api.ensure(DEFINITIONS, wanted);
    addVersion(wanted);
    if (!Await.until(
        PATIENCE,
        () -> api.ok(root(apiVersion) + "/" + plural) && resource(apiVersion, kind).isPresent())) {
      throw new IllegalStateException("the API server does not serve " + kind);
    }
  }

  /** An earlier scenario may have defined the kind in another version. */
  private void addVersion(JsonNode definition) {
    String path = DEFINITIONS + "/" + definition.at("/metadata/name").asText();
    ObjectNode version = definition.at("/spec/versions/0").deepCopy();
    ArrayNode versions = api.get(path).withArray("/spec/versions");
    if (versions.valueStream().noneMatch(one -> one.path("name").equals(version.path("name")))) {
      versions.add(version.put("storage", false));
      var _ = api.merge(path, Map.of("spec", Map.of("versions", versions)));
    }
  }

  /** From now on every simulated container has written these lines. */
  public void log(List<String> lines) {
    plane.log(lines);
  }

  private Optional<String> resource(String version, String kind) {
    return api.find(root(version)).stream()
        .flatMap(group -> group.path("resources").valueStream())
        .filter(resource -> resource.path("kind").asText().equals(kind))
        .map(resource -> resource.path("name").asText())
        .filter(name -> !name.contains("/"))
        .findFirst();
  }

  private static String root(String version) {
    return (version.contains("/") ? "/apis/" : "/api/") + version;
  }
}
