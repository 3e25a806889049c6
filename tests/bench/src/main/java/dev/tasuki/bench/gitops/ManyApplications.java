package dev.tasuki.bench.gitops;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** How one repository lays out many applications, each with an image's tag and a setting. */
enum ManyApplications {
  OVERLAYS("a base and an overlay for each"),
  CHART("one chart for all");

  private static final String MANIFESTS =
      """
      # Edition %d
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: settings }
      data:
        PAGE_SIZE: "%s"
      ---
      %s
      """;

  private final String description;

  ManyApplications(String description) {
    this.description = description;
  }

  String description() {
    return description;
  }

  static String name(int application) {
    return "app-%03d".formatted(application);
  }

  static String deployment(String tag) {
    return """
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: api
    spec:
      selector:
        matchLabels: { app: api }
      template:
        metadata:
          labels: { app: api }
        spec:
          containers:
            - name: api
              image: registry.example/api:%s
    """
        .formatted(tag);
  }

  /** The files that every application reads. */
  Map<String, String> shared(int edition) {
    return switch (this) {
      case OVERLAYS ->
          Map.of(
              "base/kustomization.yaml",
              "resources: [api.yaml]\n",
              "base/api.yaml",
              MANIFESTS.formatted(edition, "0", deployment("none")));
      case CHART ->
          Map.of(
              "chart/Chart.yaml",
                  "apiVersion: v2\nname: service\nversion: 1.0.%d\n".formatted(edition),
              "chart/templates/api.yaml",
                  MANIFESTS.formatted(
                      edition, "{{ .Values.pageSize }}", deployment("{{ .Values.tag }}")));
    };
  }

  Map<String, String> own(int application, String tag, int pageSize) {
    return switch (this) {
      case OVERLAYS ->
          Map.of(
              "apps/%s/kustomization.yaml".formatted(name(application)),
              """
              resources: [../../base]
              images:
                - { name: registry.example/api, newTag: %s }
              configMapGenerator:
                - { name: settings, behavior: merge, literals: [PAGE_SIZE=%d] }
              """
                  .formatted(tag, pageSize));
      case CHART ->
          Map.of(
              "chart/values/%s.yaml".formatted(name(application)),
              "tag: %s\npageSize: %d\n".formatted(tag, pageSize));
    };
  }

  Map<String, Object> source(String url, int application) {
    Map<String, Object> source = new TreeMap<>(Map.of("repoURL", url, "targetRevision", "main"));
    source.put("path", this == CHART ? "chart" : "apps/" + name(application));
    if (this == CHART) {
      source.put("helm", Map.of("valueFiles", List.of("values/" + name(application) + ".yaml")));
    }
    return source;
  }
}
