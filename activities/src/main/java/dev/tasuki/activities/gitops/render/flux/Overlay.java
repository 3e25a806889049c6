package dev.tasuki.activities.gitops.render.flux;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import java.util.List;

/** The patches and images that a Kustomization, or a post-renderer of a HelmRelease, adds. */
final class Overlay {
  private Overlay() {}

  static void add(ObjectNode kustomization, JsonNode settings) {
    for (JsonNode patch : settings.path("patches")) {
      ObjectTrees.listIn(kustomization, "patches")
          .add(ObjectTrees.copyOf(patch).retain("patch", "target"));
    }
    settings.path("images").forEach(image -> setImage(kustomization, image));
    for (JsonNode image : kustomization.path("images")) {
      // Flux accepts a number here, and Kustomize does not.
      if (image instanceof ObjectNode fields && image.path("newTag").isNumber()) {
        fields.put("newTag", image.path("newTag").asText());
      }
    }
  }

  private static void setImage(ObjectNode kustomization, JsonNode image) {
    ArrayNode images = ObjectTrees.listIn(kustomization, "images");
    for (JsonNode other : images) {
      if (other instanceof ObjectNode entry && other.path("name").equals(image.path("name"))) {
        if (image.hasNonNull("newTag") || image.hasNonNull("digest")) {
          entry.remove(List.of("newTag", "digest"));
        }
        entry.setAll(ObjectTrees.copyOf(image));
        return;
      }
    }
    images.add(ObjectTrees.copyOf(image));
  }
}
