package dev.tasuki.simulator;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Removes deviations, steps and keys from a failing story for as long as it fails in the same way.
 */
final class Shrinker {
  /** The simulated targets and the checks rely on these. */
  private static final Set<String> KEPT = Set.of("id", "with", "checklist", "first");

  private final String kind;
  private Play smallest;

  private Shrinker(Play failed) {
    smallest = failed;
    kind = failed.violation().orElseThrow().kind;
  }

  static Play shrink(Play failed) {
    Shrinker shrinker = new Shrinker(failed);
    Story before;
    do {
      before = shrinker.smallest.story();
      shrinker.dropDeviations();
      shrinker.simplify(JsonPointer.empty());
    } while (!before.equals(shrinker.smallest.story()));
    return shrinker.smallest;
  }

  /** If a visit of a point no longer happens, the later visits get lower numbers. */
  private void dropDeviations() {
    for (String point : List.copyOf(smallest.story().deviations().keySet()).reversed()) {
      Map<String, String> fewer = new HashMap<>(smallest.story().deviations());
      String removed = fewer.remove(point);
      int sign = point.lastIndexOf('#') + 1;
      if (removed != null && !accepts(smallest.scene().plan, fewer) && !point.endsWith("#1")) {
        fewer.put(
            point.substring(0, sign) + (Integer.parseInt(point.substring(sign)) - 1), removed);
        var _ = accepts(smallest.scene().plan, fewer);
      }
    }
  }

  private void simplify(JsonPointer at) {
    JsonNode node = smallest.story().files().at(at);
    for (int i = node.isArray() ? node.size() - 1 : -1; i >= 0; i--) {
      int index = i;
      JsonNode inner = node.get(i).path("steps");
      if (!accepts(at, list -> ((ArrayNode) list).remove(index))
          && !(inner.size() == 1
              && accepts(at, list -> ((ArrayNode) list).set(index, inner.get(0))))) {
        simplify(at.appendIndex(i));
      }
    }
    for (Map.Entry<String, JsonNode> field : node.properties()) {
      String key = field.getKey();
      if ((KEPT.contains(key) || !accepts(at, step -> ((ObjectNode) step).remove(key)))
          && !key.equals("with")
          && !key.equals("ask")) {
        simplify(at.appendProperty(key));
      }
    }
  }

  private boolean accepts(JsonPointer at, Consumer<JsonNode> edit) {
    ObjectNode files = smallest.story().files().deepCopy();
    edit.accept(files.at(at));
    Plan plan = new Plan(files);
    return plan.errors.isEmpty() && accepts(plan, smallest.story().deviations());
  }

  private boolean accepts(Plan plan, Map<String, String> deviations) {
    Play play = Play.of(plan, Choices.of(deviations), smallest.temporal().rules);
    boolean same = play.violation().filter(it -> it.kind.equals(kind)).isPresent();
    if (same) {
      smallest = play;
    }
    return same;
  }
}
