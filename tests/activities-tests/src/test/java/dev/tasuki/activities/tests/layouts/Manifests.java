package dev.tasuki.activities.tests.layouts;

import static dev.tasuki.activities.tests.layouts.YamlStyle.map;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** The objects of a workload, whole or as a patch that has only some settings. */
record Manifests(String name, Map<Setting, String> settings) {
  static final String IMAGES = "registry.example/shop/";

  private static final String CONTAINER = "/spec/template/spec/containers/0";

  Map<String, Object> deployment() {
    Map<String, Object> container = container();
    container.put("envFrom", List.of(map("configMapRef", map("name", name + "-settings"))));
    Map<String, Object> labels = map("app", name);
    Map<String, Object> spec = given(Setting.REPLICAS, value -> map("replicas", value));
    spec.put("selector", map("matchLabels", labels));
    spec.put(
        "template",
        map(
            "metadata", map("labels", labels),
            "spec", map("nodeSelector", map("pool", "none"), "containers", List.of(container))));
    return object("apps/v1", "Deployment", name, "spec", spec);
  }

  Map<String, Object> service() {
    Object target = Setting.TARGET_PORT.typed(value(Setting.TARGET_PORT));
    Map<String, Object> port = map("name", "http", "port", 8080, "targetPort", target);
    return object(
        "v1", "Service", name, "spec", map("selector", map("app", name), "ports", List.of(port)));
  }

  Map<String, Object> configMap() {
    Map<String, Object> data = map("PAGE_SIZE", "20", "STORE_PORT", value(Setting.STORE_PORT));
    return object("v1", "ConfigMap", name + "-settings", "data", data);
  }

  /** A strategic merge patch of the Deployment. */
  Map<String, Object> mergePatch() {
    Map<String, Object> spec = given(Setting.REPLICAS, value -> map("replicas", value));
    spec.put("template", map("spec", map("containers", List.of(container()))));
    return object("apps/v1", "Deployment", name, "spec", spec);
  }

  /** A JSON patch of the Deployment. */
  List<Object> jsonPatch() {
    List<Object> patch = new ArrayList<>();
    patch.add(map("op", "add", "path", "/spec/minReadySeconds", "value", 2));
    settings.forEach((setting, value) ->
        patch.add(
            map(
                "op",
                "replace",
                "path",
                pointer(setting),
                "value",
                setting == Setting.TAG ? image(value) : setting.typed(value))));
    return patch;
  }

  /** Where a setting shows in its object. */
  static String pointer(Setting setting) {
    return switch (setting) {
      case TAG -> CONTAINER + "/image";
      case MEMORY -> CONTAINER + "/resources/limits/memory";
      case REPLICAS -> "/spec/replicas";
      case TIMEOUT -> CONTAINER + "/env/0/value";
      case PROBE -> CONTAINER + "/readinessProbe/httpGet/path";
      case TARGET_PORT -> "/spec/ports/0/targetPort";
      case STORE_PORT -> "/data/STORE_PORT";
    };
  }

  String image(Object tag) {
    return IMAGES + name + ":" + tag;
  }

  private Map<String, Object> container() {
    Map<String, Object> container = map("name", name);
    container.putAll(given(Setting.TAG, tag -> map("image", image(tag))));
    container.putAll(
        given(Setting.TIMEOUT, time -> map("env", List.of(map("name", "TIMEOUT", "value", time)))));
    container.putAll(
        given(
            Setting.PROBE,
            path -> map("readinessProbe", map("httpGet", map("path", path, "port", 8080)))));
    container.putAll(
        given(Setting.MEMORY, limit -> map("resources", map("limits", map("memory", limit)))));
    return container;
  }

  private Map<String, Object> given(Setting setting, Function<Object, Map<String, Object>> fields) {
    return settings.containsKey(setting) ? fields.apply(setting.typed(value(setting))) : map();
  }

  private String value(Setting setting) {
    return Objects.requireNonNull(settings.get(setting));
  }

  private static Map<String, Object> object(
      String version, String kind, String name, String key, Object content) {
    return map("apiVersion", version, "kind", kind, "metadata", map("name", name), key, content);
  }
}
