package dev.tasuki.e2e.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Sets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** What the Deployments, Services and ConfigMaps of a namespace are meant to be, field by field. */
record DeployedFields(Map<String, String> values) {
  static DeployedFields in(TeamShop shop, String namespace) {
    Map<String, String> values = new TreeMap<>();
    Map.of(
            "Deployment", "/apis/apps/v1/namespaces/%s/deployments",
            "Service", "/api/v1/namespaces/%s/services",
            "ConfigMap", "/api/v1/namespaces/%s/configmaps")
        .forEach((kind, path) -> {
          for (JsonNode object : shop.read(path.formatted(namespace)).path("items")) {
            String name = kind + "/" + object.at("/metadata/name").asText();
            add(values, name + " /spec", object.path("spec"));
            add(values, name + " /data", object.path("data"));
          }
        });
    return new DeployedFields(values);
  }

  /** Each is written like {@code Service/api /spec/ports/0/port}. */
  List<String> changedSince(DeployedFields before) {
    return Sets.union(values.keySet(), before.values.keySet()).stream()
        .filter(field -> !Objects.equals(values.get(field), before.values.get(field)))
        .toList();
  }

  private static void add(Map<String, String> values, String field, JsonNode value) {
    if (value.isValueNode()) {
      values.put(field, value.asText());
    } else if (value.isArray()) {
      for (int index = 0; index < value.size(); index++) {
        add(values, field + "/" + index, value.get(index));
      }
    } else {
      value.properties().forEach(one -> add(values, field + "/" + one.getKey(), one.getValue()));
    }
  }
}
