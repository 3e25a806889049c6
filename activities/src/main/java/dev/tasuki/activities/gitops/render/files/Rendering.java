package dev.tasuki.activities.gitops.render.files;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.gitops.render.NotRendered;
import java.util.List;

/** A rendering whose inputs are known, and which has not been done yet. */
@FunctionalInterface
public interface Rendering {
  List<JsonNode> objects(RenderRunner runner) throws NotRendered;
}
