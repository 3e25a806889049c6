# Layout and RendererIT describe the fields of a case.
shared:
  - &release {kind: HelmRelease, metadata: {name: api, namespace: shop}}
  - &store
    Chart.yaml: "{apiVersion: v2, name: store, version: 2.1.0}"
    values.yaml: "{a: chart}"
    values-large.yaml: "{size: large}"
    templates/map.yaml: &template |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: {{ .Release.Name }}, namespace: {{ .Release.Namespace }} }
      values: {{ toJson .Values }}
cases:
  value files replace those of a chart in Git, and other values override them:
    deployer:
      <<: *release
      spec:
        targetNamespace: prod
        chart:
          spec:
            chart: ./chart
            sourceRef: {kind: GitRepository, name: deploy, namespace: flux-system}
            valuesFiles: [envs/prod.yaml]
        valuesFrom:
          - {kind: ConfigMap, name: values}
          - {kind: ConfigMap, name: values, valuesKey: tag, targetPath: image.tag}
          - {kind: Secret, name: passwords}
        values: {d: inline}
    cluster:
      - {kind: GitRepository, metadata: {name: deploy, namespace: flux-system}, spec: {url: "https://git.example.com/shop/deploy.git"}}
      - {kind: ConfigMap, metadata: {name: values, namespace: shop}, data: {values.yaml: "{c: map, d: map}", tag: "'2'"}}
    files:
      chart/Chart.yaml: "{apiVersion: v2, name: shop, version: 1.0.0}"
      chart/values.yaml: "{a: chart}"
      chart/templates/map.yaml: *template
      envs/prod.yaml: "{b: file, c: file}"
    objects:
      ConfigMap/prod-api: {/metadata/namespace: prod, /values: {b: file, c: map, d: inline, image: {tag: "2"}}}
    inputs: [chart/values.yaml, envs/prod.yaml]
    unrelated: [envs/test.yaml]
  a chart of a repository has value files of its own, and is post-rendered:
    deployer:
      <<: *release
      spec:
        releaseName: own
        chart:
          spec: {chart: store, version: 2.x, sourceRef: {kind: HelmRepository, name: charts}, valuesFiles: [values-large.yaml]}
        postRenderers:
          - kustomize: {patches: [{target: {kind: ConfigMap}, patch: "- {op: add, path: /values/patched, value: true}"}]}
    cluster: [{kind: HelmRepository, metadata: {name: charts, namespace: shop}, spec: {url: "https://charts.example.com"}}]
    charts: {https://charts.example.com/store 2.x: *store}
    objects: {ConfigMap/own: {/values: {size: large, patched: true}}}
  a chart comes from a registry:
    deployer: {<<: *release, spec: {chartRef: {kind: OCIRepository, name: store}}}
    cluster:
      - kind: OCIRepository
        metadata: {name: store, namespace: shop}
        spec: {url: "oci://registry.example.com/charts/store", ref: {tag: 2.1.0}}
    charts: {oci://registry.example.com/charts/store 2.1.0: *store}
    objects: {ConfigMap/api: {/metadata/namespace: shop, /values: {a: chart}}}
