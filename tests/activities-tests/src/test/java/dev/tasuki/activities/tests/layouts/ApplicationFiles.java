package dev.tasuki.activities.tests.layouts;

import static dev.tasuki.activities.tests.layouts.YamlStyle.map;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The Application of each environment, and its source file. Those that the team applies itself are
 * in the folder {@link #BY_HAND}, which is no repository.
 */
record ApplicationFiles(LayoutFiles files, Shape shape, Draft draft, Site site) {
  static final String BY_HAND = "by-hand/";
  static final String PARENT = "root";

  private static final String ROOT = "deploy/applications/";

  void write() {
    boolean chart = shape.hasParent() && shape.oneIn(2, "parent chart");
    Map<String, Object> specs = map();
    for (String environment : Slot.ENVIRONMENTS) {
      String name = "shop-" + environment;
      specs.put(name, spec(environment));
      if (!chart) {
        files.yaml(
            (shape.hasParent() ? ROOT : BY_HAND) + name + ".yaml",
            application(name, spec(environment)));
      }
      Map<String, Object> parameters = parameters(environment, Place.SOURCE_FILE);
      if (!parameters.isEmpty()) {
        files.yaml(
            "deploy/%s/.argocd-source-%s.yaml".formatted(path(environment), name),
            map(tool(), parameters));
      }
    }
    if (chart) {
      parentChart(specs);
    }
    if (shape.hasParent()) {
      files.yaml(
          BY_HAND + PARENT + ".yaml",
          application(PARENT, spec(site.namespace(), map("source", source("applications")))));
    }
  }

  private void parentChart(Map<String, Object> specs) {
    files.yaml(ROOT + "Chart.yaml", map("apiVersion", "v2", "name", PARENT, "version", "1.0.0"));
    files.yaml(ROOT + "values.yaml", map("applications", specs));
    files.text(
        ROOT + "templates/applications.yaml",
        """
        {{- range $name, $spec := .Values.applications }}
        ---
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: { name: {{ $name }}, namespace: {{ $.Release.Namespace }} }
        spec: {{- toYaml $spec | nindent 2 }}
        {{- end }}
        """);
  }

  private Map<String, Object> spec(String environment) {
    Map<String, Object> options = map();
    if (shape.tool() == Shape.Tool.HELM) {
      options.put("valueFiles", ChartFiles.valueFiles(shape, environment));
    }
    if (shape.places().contains(Place.INLINE_VALUES)) {
      Map<String, Object> values = files.values(environment, Place.INLINE_VALUES);
      options.putAll(
          shape.oneIn(2, "values as text")
              ? map("values", files.style("inline").text(values))
              : map("valuesObject", values));
    }
    options.putAll(parameters(environment, Place.PARAMETERS));
    Map<String, Object> source = source(path(environment));
    source.putAll(map(tool(), options));
    Map<String, Object> values =
        map("repoURL", site.url(Shape.VALUES), "targetRevision", "main", "ref", "values");
    return spec(
        environment.equals(Slot.PROD) ? site.namespace() : environment,
        shape.hasValuesRepository()
            ? map("sources", List.of(source, values))
            : map("source", source));
  }

  private static Map<String, Object> spec(String namespace, Map<String, Object> sources) {
    Map<String, Object> spec =
        map(
            "project", "default",
            "destination", map("server", "https://kubernetes.default.svc", "namespace", namespace),
            "syncPolicy", map("automated", map("selfHeal", true)));
    spec.putAll(sources);
    return spec;
  }

  private Map<String, Object> parameters(String environment, Place place) {
    boolean helm = shape.tool() == Shape.Tool.HELM;
    List<Object> entries = new ArrayList<>();
    for (String workload : Slot.WORKLOADS) {
      draft
          .at(environment, place, workload)
          .forEach((setting, value) ->
              entries.add(
                  helm
                      ? map(
                          "name",
                          workload + "." + setting.inValues(),
                          "value",
                          value,
                          "forceString",
                          true)
                      : Manifests.IMAGES + workload + ":" + value));
    }
    return map(helm ? "parameters" : "images", entries);
  }

  private Map<String, Object> application(String name, Map<String, Object> spec) {
    return map(
        "apiVersion",
        "argoproj.io/v1alpha1",
        "kind",
        "Application",
        "metadata",
        map("name", name, "namespace", site.namespace()),
        "spec",
        spec);
  }

  private Map<String, Object> source(String path) {
    return map("repoURL", site.url(Shape.DEPLOY), "path", path, "targetRevision", "main");
  }

  private String tool() {
    return shape.tool() == Shape.Tool.HELM ? "helm" : "kustomize";
  }

  private String path(String environment) {
    return switch (shape.tool()) {
      case PLAIN -> "apps/shop";
      case KUSTOMIZE -> "apps/shop/overlays/" + environment;
      case HELM -> "charts/shop";
    };
  }
}
