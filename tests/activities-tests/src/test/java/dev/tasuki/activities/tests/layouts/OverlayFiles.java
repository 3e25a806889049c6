package dev.tasuki.activities.tests.layouts;

import static dev.tasuki.activities.tests.layouts.YamlStyle.map;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** A base, perhaps a component, and an overlay for each environment. */
record OverlayFiles(LayoutFiles files, Shape shape, Draft draft) {
  private static final String ROOT = "deploy/apps/shop/";

  void write() {
    files.yaml(
        ROOT + "base/kustomization.yaml",
        map(
            "resources",
            files.manifests(ROOT + "base/"),
            "configMapGenerator",
            shape.generates() ? generators("", Place.BASE, "base/") : List.of()));
    if (has(Place.COMPONENT)) {
      files.yaml(
          ROOT + "components/tuning/kustomization.yaml",
          map(
              "apiVersion", "kustomize.config.k8s.io/v1alpha1",
              "kind", "Component",
              "patches", patches("", Place.COMPONENT, "components/tuning/")));
    }
    Slot.ENVIRONMENTS.forEach(this::overlay);
  }

  private void overlay(String environment) {
    String folder = "overlays/" + environment + "/";
    List<Object> patches = patches(environment, Place.MERGE_PATCH, folder);
    patches.addAll(patches(environment, Place.JSON_PATCH, folder));
    files.yaml(
        ROOT + folder + "kustomization.yaml",
        map(
            "resources", List.of("../../base"),
            "components", has(Place.COMPONENT) ? List.of("../../components/tuning") : List.of(),
            "images",
                each(
                    environment,
                    Place.OVERLAY,
                    Setting.TAG,
                    (name, tag) -> map("name", Manifests.IMAGES + name, "newTag", tag)),
            "replicas",
                each(
                    environment,
                    Place.OVERLAY,
                    Setting.REPLICAS,
                    (name, count) -> map("name", name, "count", count)),
            "configMapGenerator", generators(environment, Place.OVERLAY, folder),
            "patches", patches));
  }

  /** In files of their own, or within the kustomization. */
  private List<Object> patches(String environment, Place place, String folder) {
    List<Object> patches = new ArrayList<>();
    for (String workload : has(place) ? Slot.WORKLOADS : List.<String>of()) {
      Manifests some = new Manifests(workload, draft.at(environment, place, workload));
      Object patch = place == Place.JSON_PATCH ? some.jsonPatch() : some.mergePatch();
      String name = workload + (place == Place.JSON_PATCH ? "-operations" : "-patch");
      // Kustomize takes a patch that begins with a bracket for JSON, so a list is never in flow
      // style.
      Map<String, Object> entry =
          shape.oneIn(3, "inline" + place)
              ? map("patch", files.style(name).text(patch))
              : map("path", files.movable(ROOT + folder, name, List.of(patch)));
      if (place == Place.JSON_PATCH) {
        entry.put("target", map("kind", "Deployment", "name", workload));
      }
      patches.add(entry);
    }
    return patches;
  }

  /** From literals, or from a file of variables. */
  private List<Object> generators(String environment, Place place, String folder) {
    return each(
        environment,
        place,
        Setting.STORE_PORT,
        (workload, port) -> {
          Map<String, Object> generator = map("name", workload + "-settings");
          if (place == Place.OVERLAY) {
            generator.put("behavior", "merge");
          }
          if (shape.oneIn(2, "variables")) {
            files.text(
                ROOT + folder + workload + ".env", "PAGE_SIZE=20\nSTORE_PORT=" + port + "\n");
            generator.put("envs", List.of(workload + ".env"));
          } else {
            generator.put("literals", List.of("PAGE_SIZE=20", "STORE_PORT=" + port));
          }
          return generator;
        });
  }

  private List<Object> each(
      String environment, Place place, Setting setting, BiFunction<String, Object, Object> entry) {
    return Slot.WORKLOADS.stream()
        .flatMap(workload ->
            draft.get(new Slot(environment, place, workload, setting)).stream()
                .map(value -> entry.apply(workload, setting.typed(value))))
        .toList();
  }

  private boolean has(Place place) {
    return shape.places().contains(place);
  }
}
