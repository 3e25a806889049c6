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
  - &registry {kind: OCIRepository, metadata: {name: store, namespace: shop}, spec: {url: "oci://registry.example.com/store"}}
  - &reference {chartRef: {kind: OCIRepository, name: store}}
  - &sizes
    kind: ConfigMap
    metadata: {name: sizes, namespace: shop}
    data: {count: "2", build: "20270104", values.yaml: "{replicas: 3, image: {name: shop}}"}
  - &sized
    cluster: [*registry, *sizes]
    charts: {oci://registry.example.com/store latest: *store}
  - &count {kind: ConfigMap, name: sizes, valuesKey: count}
  - &patched {<<: *reference, postRenderers: [{kustomize: {images: [{name: shop, newTag: v2}]}}]}
  - &hooked
    deployer: {<<: *release, spec: *patched}
    cluster: [*registry]
    charts:
      oci://registry.example.com/store latest:
        <<: *store
        templates/hook.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: {name: migrate, annotations: {helm.sh/hook: pre-upgrade}}
          spec: {containers: [{name: main, image: "shop:v1"}]}
  - &changed {ConfigMap/api: {}, Pod/migrate: {/spec/containers/0/image: "shop:v2"}}
  - &unchanged {ConfigMap/api: {}, Pod/migrate: {/spec/containers/0/image: "shop:v1"}}
  - &controller {kind: Deployment, metadata: {name: helm-controller, namespace: flux-system}}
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
  an inline value overrides a targetPath at the top level:
    <<: *sized
    deployer: {<<: *release, spec: {<<: *reference, valuesFrom: [{<<: *count, targetPath: replicas}], values: {replicas: 5}}}
    objects: {ConfigMap/api: {/values/replicas: 5}}
  a targetPath overrides an inline value in a mapping or a list that only the inline values have:
    <<: *sized
    deployer:
      <<: *release
      spec:
        <<: *reference
        valuesFrom: [{<<: *count, targetPath: 'image.a\.b'}, {<<: *count, targetPath: "pools[0].size"}]
        values: {image: {a.b: inline}, pools: [{name: a, size: 1}]}
    objects: {ConfigMap/api: {/values/image: {a.b: 2}, /values/pools: [{name: a, size: 2}]}}
  an inline value overrides a targetPath in a mapping that an earlier reference has too:
    <<: *sized
    deployer:
      <<: *release
      spec:
        <<: *reference
        valuesFrom: [{kind: ConfigMap, name: sizes}, {<<: *count, targetPath: image.tag}]
        values: {image: {tag: inline}}
    objects: {ConfigMap/api: {/values/image: {name: shop, tag: inline}}}
  a later reference overrides a targetPath, and a number stays an integer:
    <<: *sized
    deployer:
      <<: *release
      spec:
        <<: *reference
        valuesFrom:
          - {<<: *count, targetPath: replicas}
          - {<<: *count, valuesKey: build, targetPath: image.tag}
          - {kind: ConfigMap, name: sizes}
    charts:
      oci://registry.example.com/store latest:
        <<: *store
        templates/map.yaml: '{kind: ConfigMap, metadata: {name: api}, said: "{{ .Values.replicas }} {{ .Values.image.tag }}"}'
    objects: {ConfigMap/api: {/said: 3 20270104}}
  a post-renderer also gets the hooks:
    {<<: *hooked, deployer: {<<: *release, spec: {<<: *patched, postRenderStrategy: combined}}, objects: *changed}
  a post-renderer gets the hooks apart:
    {<<: *hooked, deployer: {<<: *release, spec: {<<: *patched, postRenderStrategy: separate}}, objects: *changed}
  a post-renderer gets no hooks on request:
    {<<: *hooked, deployer: {<<: *release, spec: {<<: *patched, postRenderStrategy: nohooks}}, objects: *unchanged}
  since 1.6, a post-renderer gets the hooks by default:
    <<: *hooked
    cluster: [*registry, {<<: *controller, spec: {template: {spec: {containers: [{image: "fluxcd/helm-controller:v1.6.3"}]}}}}]
    objects: *changed
  with the defaults of Helm 3, a post-renderer gets no hooks:
    <<: *hooked
    cluster:
      - *registry
      - <<: *controller
        spec: {template: {spec: {containers: [{image: "fluxcd/helm-controller:v1.6.3", args: ["--feature-gates=UseHelm3Defaults=true"]}]}}}
    objects: *unchanged
  in 1.5.5, a post-renderer gets no hooks:
    <<: *hooked
    cluster: [*registry, {<<: *controller, spec: {template: {spec: {containers: [{image: "fluxcd/helm-controller:v1.5.5"}]}}}}]
    objects: *unchanged
  a history in the form before 1.5 shows that a post-renderer gets no hooks:
    {<<: *hooked, deployer: {<<: *release, spec: *patched, status: {history: [{version: 1}]}}, objects: *unchanged}
  a change of a hook is refused if the version is unknown:
    {<<: *hooked, refused: Set postRenderStrategy.}
  a hook that no post-renderer changes needs no version:
    <<: *hooked
    deployer: {<<: *release, spec: {<<: *reference, postRenderers: [{kustomize: {images: [{name: other, newTag: v2}]}}]}}
    objects: *unchanged
  a history in the form of 1.5 shows that Helm 4 renders the chart:
    <<: *sized
    deployer: {<<: *release, spec: *reference, status: {history: [{apiVersion: v2}]}}
    charts: {oci://registry.example.com/store latest: {<<: *store, values.yaml: "{a: chart, unset: null}"}}
    objects: {ConfigMap/api: {/values: {a: chart}}}
