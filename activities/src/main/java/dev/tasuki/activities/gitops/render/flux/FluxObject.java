package dev.tasuki.activities.gitops.render.flux;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.gitops.render.ClusterFacts;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Set;

/** An object of Flux, and the cluster in which the objects that it refers to are found. */
record FluxObject(JsonNode object, ClusterFacts cluster) {
  private static final Set<String> READ =
      Set.of(
          "GitRepository",
          "HelmRepository",
          "OCIRepository",
          "HelmChart",
          "ExternalArtifact",
          "ArtifactGenerator",
          "ConfigMap");

  JsonNode spec() {
    return object.path("spec");
  }

  String kind() {
    return object.path("kind").asText();
  }

  String name() {
    return object.at("/metadata/name").asText();
  }

  String namespace() {
    return ObjectTrees.text(object.at("/metadata/namespace"));
  }

  FluxObject follow(JsonNode reference) throws NotRendered {
    String kind = reference.path("kind").asText();
    String namespace = ObjectTrees.text(reference.path("namespace"), namespace());
    String name = reference.path("name").asText();
    if (!READ.contains(kind)) {
      throw WhyNot.of(Text.of("render.not-git", kind, name));
    }
    JsonNode found = cluster.get(kind, namespace, name);
    if (found.isMissingNode()) {
      throw WhyNot.of(Text.of("render.unread", kind, namespace + "/" + name));
    }
    ObjectNode placed = ObjectTrees.copyOf(found);
    ObjectTrees.mappingIn(placed, "metadata").put("namespace", namespace);
    return new FluxObject(placed, cluster);
  }

  /** The data of a ConfigMap. That of a Secret, which is never read, is a missing node. */
  JsonNode dataOf(JsonNode reference) throws NotRendered {
    if (!reference.path("kind").asText().equals("ConfigMap")) {
      return MissingNode.getInstance();
    }
    return reference.path("optional").asBoolean()
        ? cluster.get("ConfigMap", namespace(), reference.path("name").asText()).path("data")
        : follow(reference).object().path("data");
  }

  /** Copies of some objects with the labels and annotations of {@code commonMetadata}. */
  List<JsonNode> withCommonMetadata(List<JsonNode> objects) {
    ObjectNode common =
        ObjectTrees.copyOf(spec().path("commonMetadata")).removeIf(JsonNode::isEmpty);
    JsonNode patch = ObjectTrees.newObject().set("metadata", common);
    return common.isEmpty()
        ? objects
        : objects.stream().<JsonNode>map(one -> ObjectTrees.merged(one, patch)).toList();
  }
}
