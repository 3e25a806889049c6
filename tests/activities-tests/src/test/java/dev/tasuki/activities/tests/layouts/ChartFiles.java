package dev.tasuki.activities.tests.layouts;

import static dev.tasuki.activities.tests.layouts.YamlStyle.map;

import java.util.List;

/** A chart, and its value files beside it or in a second repository. */
record ChartFiles(LayoutFiles files, Shape shape, Draft draft) {
  private static final String ROOT = "deploy/charts/shop/";
  private static final String TEMPLATE =
      """
      {{- $own := .Values.NAME }}
      apiVersion: v1
      kind: Service
      metadata:
        name: NAME
      spec:
        selector: { app: NAME }
        ports:
          - { name: http, port: 8080, targetPort: {{ $own.service.targetPort }} }
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: NAME-settings
      data:
        PAGE_SIZE: "20"
        STORE_PORT: {{ $own.config.storePort | quote }}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: NAME
        labels: { team: {{ .Values.team }} }
      spec:
        replicas: {{ $own.replicaCount }}
        selector:
          matchLabels: { app: NAME }
        template:
          metadata:
            labels: { app: NAME }
          spec:
            nodeSelector: { pool: none }
            containers:
              - name: NAME
                image: "registry.example/shop/NAME:{{ $own.image.tag }}"
                env:
                  - name: TIMEOUT
                    value: {{ $own.env.timeout | quote }}
                envFrom:
                  - configMapRef: { name: NAME-settings }
                readinessProbe:
                  httpGet:
                    path: PROBE
                    port: 8080
                resources:
                  {{- toYaml $own.resources | nindent 12 }}
      """;

  /** As the Application of this environment names them. */
  static List<String> valueFiles(Shape shape, String environment) {
    String folder = shape.hasValuesRepository() ? "$values/shop/" : "";
    String own = folder + "values-" + environment + ".yaml";
    return shape.places().contains(Place.COMMON_VALUES)
        ? List.of(folder + "values-common.yaml", own)
        : List.of(own);
  }

  void write() {
    files.yaml(ROOT + "Chart.yaml", map("apiVersion", "v2", "name", "shop", "version", "1.0.0"));
    files.yaml(ROOT + "values.yaml", files.values("", Place.BASE));
    for (String workload : Slot.WORKLOADS) {
      String probe =
          shape.hasLiteralProbe()
              ? draft.get(new Slot("", Place.BASE, workload, Setting.PROBE)).orElseThrow()
              : "{{ $own.probe.path }}";
      files.text(
          ROOT + "templates/" + files.moved(workload),
          TEMPLATE.replace("NAME", workload).replace("PROBE", probe));
    }
    String folder = shape.hasValuesRepository() ? "values/shop/" : ROOT;
    if (shape.places().contains(Place.COMMON_VALUES)) {
      files.yaml(folder + "values-common.yaml", files.values("", Place.COMMON_VALUES));
    }
    for (String environment : Slot.ENVIRONMENTS) {
      files.yaml(
          folder + "values-" + environment + ".yaml", files.values(environment, Place.VALUES_FILE));
    }
  }
}
