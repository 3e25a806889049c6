package dev.tasuki.activities.tests.layouts;

import static dev.tasuki.activities.tests.layouts.YamlStyle.map;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.values.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The files that a draft has in a shape. A path begins with the name of its repository. */
final class LayoutFiles {
  private final Shape shape;
  private final Draft draft;
  private final SortedMap<String, String> files = new TreeMap<>();

  private LayoutFiles(Shape shape, Draft draft) {
    this.shape = shape;
    this.draft = draft;
  }

  static SortedMap<String, String> of(Shape shape, Draft draft, Site site) {
    LayoutFiles layout = new LayoutFiles(shape, draft);
    layout.text("deploy/README.md", "Edition " + draft.notes() + "\n");
    switch (shape.tool()) {
      case PLAIN -> layout.manifests("deploy/apps/shop/");
      case KUSTOMIZE -> new OverlayFiles(layout, shape, draft).write();
      case HELM -> new ChartFiles(layout, shape, draft).write();
    }
    new ApplicationFiles(layout, shape, draft, site).write();
    return layout.files;
  }

  /** Writes the objects of both workloads, and gives the names of their files. */
  List<String> manifests(String folder) {
    List<String> names = new ArrayList<>();
    for (String workload : Slot.WORKLOADS) {
      Manifests base = new Manifests(workload, draft.at("", Place.BASE, workload));
      List<Object> objects = new ArrayList<>(List.of(base.service(), base.deployment()));
      if (!shape.generates()) {
        objects.add(base.configMap());
      }
      names.add(movable(folder, workload, objects));
    }
    return names;
  }

  /** Writes a file whose name changes with each move, and gives that name. */
  String movable(String folder, String name, List<?> documents) {
    text(folder + moved(name), style(folder + name).file(documents));
    return moved(name);
  }

  String moved(String name) {
    return name + (draft.moves() == 0 ? "" : "-" + draft.moves()) + ".yaml";
  }

  void yaml(String path, Object document) {
    text(path, style(path).file(List.of(document)));
  }

  void text(String path, String text) {
    files.put(path, text);
  }

  YamlStyle style(String path) {
    return new YamlStyle(shape.seed()).of(path + draft.restyles());
  }

  /** The values of a chart that stand at one place. */
  Map<String, Object> values(String environment, Place place) {
    ObjectNode all = Json.mapper().createObjectNode();
    for (String workload : Slot.WORKLOADS) {
      draft
          .at(environment, place, workload)
          .forEach((setting, value) -> {
            JsonPointer key =
                JsonPointer.compile("/" + workload + "/" + setting.inValues().replace('.', '/'));
            if (setting != Setting.PROBE || !shape.hasLiteralProbe()) {
              all.withObject(key.head())
                  .putPOJO(key.last().getMatchingProperty(), setting.typed(value));
            }
          });
    }
    Map<String, Object> values = map("team", "checkout");
    values.putAll(
        new ObjectMapper().convertValue(all, new TypeReference<Map<String, Object>>() {}));
    return values;
  }
}
