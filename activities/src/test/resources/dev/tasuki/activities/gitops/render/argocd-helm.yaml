# Layout and RendererIT describe the fields of a case.
shared:
  - &application {kind: Application, metadata: {name: api, namespace: argocd}}
  - &source {repoURL: "https://git.example.com/shop/deploy.git", path: chart}
  - &plain {<<: *application, spec: {destination: {namespace: shop}, source: *source}}
  - &template |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: {{ .Release.Name }}-{{ .Chart.Name }}
    values: {{ toJson .Values }}
    facts:
      - {{ .Release.Namespace }}
      - {{ .Capabilities.KubeVersion.Version }}
      - {{ .Capabilities.APIVersions.Has "monitoring.coreos.com/v1" }}
  - &chart
    chart/Chart.yaml: "{apiVersion: v2, name: shop, version: 1.0.0}"
    chart/values.yaml: "{a: chart}"
    chart/templates/map.yaml: *template
  - &store
    Chart.yaml: "{apiVersion: v2, name: store, version: 2.1.0}"
    values-large.yaml: "{size: large}"
    templates/map.yaml: *template
  - &argo33
    - kind: Deployment
      metadata: {name: argocd-repo-server, namespace: argocd}
      spec: {template: {spec: {containers: [{image: "registry.example.com:5000/argoproj/argocd:v3.3.9"}]}}}
  - &argo35
    - {kind: ConfigMap, metadata: {name: argocd-cm, namespace: argocd, labels: {app.kubernetes.io/version: v3.5.1}}}
  - &twice {<<: *application, spec: {source: {<<: *source, helm: {valueFiles: [a.yaml, b.yaml, ./a.yaml]}}}}
  - &single {<<: *application, spec: {source: {<<: *source, helm: {valueFiles: [two.yaml]}}}}
  - &valueFiles
    <<: *chart
    chart/a.yaml: "{tag: a}"
    chart/b.yaml: "{tag: b}"
    chart/two.yaml: "tag: first\n---\ntag: second\n"
  - &versioned
    Chart.yaml: "{apiVersion: v2, name: store, version: 2.1.0}"
    values.yaml: "{a: first, unset: null, inner: {unset: null, set: 1}}\n---\na: second\n"
    templates/map.yaml: |
      kind: ConfigMap
      metadata: {name: store}
      values: {{ toJson (omit .Values "global") }}
      four: {{ semverCompare ">=4" $.Capabilities.HelmVersion.Version }}
  - &fromRepository {<<: *application, spec: {source: {repoURL: "https://charts.example.com", chart: store, targetRevision: 2.1.0}}}
  - &registry {repoURL: "oci://registry.example.com/charts/store", targetRevision: 2.1.0, path: .}
cases:
  a chart is recognised, and gets its definitions but not its tests:
    deployer: *plain
    files:
      <<: *chart
      chart/crds/crd.yaml: "{kind: CustomResourceDefinition, metadata: {name: things}}"
      chart/templates/test.yaml: "{kind: Pod, metadata: {name: test, annotations: {helm.sh/hook: test}}}"
    objects:
      ConfigMap/api-shop: {/facts: [shop, v1.34.2, true]}
      CustomResourceDefinition/things: {}
    inputs: [chart/.argocd-source.yaml]
  values override each other in the order of Argo CD:
    deployer:
      <<: *application
      spec:
        sources:
          - {repoURL: "https://git.example.com/shop/values.git", targetRevision: prod, ref: values}
          - <<: *source
            helm:
              releaseName: own
              namespace: other
              kubeVersion: 1.30.0
              apiVersions: [v1]
              ignoreMissingValueFiles: true
              valueFiles: ["../envs/a,b.yaml", /envs/$ARGOCD_APP_NAME.yaml, absent.yaml, $values/prod/*.yaml]
              values: "{ignored: true}"
              valuesObject: {e: object, f: object, emoji: "🎽"}
              parameters:
                - {name: f, value: "x,y"}
                - {name: list, value: "{x,y}"}
                - {name: number, value: "1"}
                - {name: text, value: "1", forceString: true}
                - {name: variables, value: "${ARGOCD_APP_NAME}$UNKNOWN-$$1"}
              fileParameters: [{name: file, path: $values/motd}]
    files: {<<: *chart, "envs/a,b.yaml": "{b: relative, c: relative}", envs/api.yaml: "{c: absolute, d: absolute}"}
    repositories:
      https://git.example.com/shop/values.git prod:
        prod/1.yaml: "{d: first}"
        prod/2.yaml: "{d: second, e: second}"
        motd: hello
    objects:
      ConfigMap/own-shop:
        /facts: [other, v1.30.0, false]
        /values:
          {a: chart, b: relative, c: absolute, d: second, e: object, f: "x,y", emoji: "🎽", list: [x, "y"],
           number: 1, text: "1", variables: api-$1, file: hello}
    inputs: [envs/api.yaml, prod/3.yaml, motd]
    unrelated: [envs/other.yaml]
  a pattern leaves out a value file that is also named:
    deployer: {<<: *application, spec: {source: {<<: *source, helm: {valueFiles: [env/values.yaml, "env/*.yaml"]}}}}
    files: {<<: *chart, chart/env/values.yaml: "{tag: base}", chart/env/image.yaml: "{tag: released}"}
    objects: {ConfigMap/api-shop: {/values/tag: released}}
  a file that two patterns match keeps its first place:
    deployer:
      <<: *application
      spec: {sources: [{<<: *source, ref: own, helm: {valueFiles: ["b*.yaml", "$own/chart/?.yaml"]}}]}
    files: *valueFiles
    objects: {ConfigMap/api-shop: {/values/tag: a}}
  a pattern takes the files of a folder before those of its folders:
    deployer: {<<: *application, spec: {source: {<<: *source, helm: {valueFiles: ["env/**/*.yaml"]}}}}
    files:
      <<: *chart
      chart/env/z.yaml: "{b: flat, c: flat}"
      chart/env/eu/west/a.yaml: "{b: nested, c: nested}"
      chart/env/eu-west/a.yaml: "{c: beside}"
    objects: {ConfigMap/api-shop: {/values/b: nested, /values/c: beside}}
  a pattern in a chart of a repository is refused:
    deployer:
      <<: *application
      spec: {source: {<<: *registry, helm: {ignoreMissingValueFiles: true, valueFiles: ["values-*.yaml"]}}}
    refused: uses values-*.yaml, which Tasuki does not follow
  Argo CD 3.3 applies a file twice:
    {deployer: *twice, cluster: *argo33, files: *valueFiles, objects: {ConfigMap/api-shop: {/values/tag: a}}}
  Argo CD 3.5 applies a file once:
    {deployer: *twice, cluster: *argo35, files: *valueFiles, objects: {ConfigMap/api-shop: {/values/tag: b}}}
  a repeated file is refused if the version is unknown:
    {deployer: *twice, files: *valueFiles, refused: differ in how they merge valueFiles}
  Argo CD 3.3 reads the first document of a file:
    {deployer: *single, cluster: *argo33, files: *valueFiles, objects: {ConfigMap/api-shop: {/values/tag: first}}}
  Argo CD 3.5 merges the documents of a file:
    {deployer: *single, cluster: *argo35, files: *valueFiles, objects: {ConfigMap/api-shop: {/values/tag: second}}}
  several documents are refused if the version is unknown:
    {deployer: *single, files: *valueFiles, refused: chart/two.yaml}
  Argo CD 3.3 renders a chart as Helm 3 does:
    deployer: *fromRepository
    cluster: *argo33
    charts: {https://charts.example.com/store 2.1.0: *versioned}
    objects: {ConfigMap/store: {/four: false, /values: {a: first, unset: null, inner: {unset: null, set: 1}}}}
  Argo CD 3.5 renders a chart as Helm 4 does:
    deployer: *fromRepository
    cluster: *argo35
    charts: {https://charts.example.com/store 2.1.0: *versioned}
    objects: {ConfigMap/store: &four {/four: true, /values: {a: second, inner: {set: 1}}}}
  Argo CD 3.5 renders a dependency as Helm 4 does:
    deployer: *plain
    cluster: *argo35
    files:
      chart/Chart.yaml: "{apiVersion: v2, name: shop, version: 1.0.0, dependencies: [{name: store, version: 2.1.0, repository: 'https://charts.example.com'}]}"
    charts: {https://charts.example.com/store 2.1.0: *versioned}
    objects: {ConfigMap/store: *four}
  a plug-in that Argo CD has discovered is refused:
    deployer: {<<: *plain, status: {sourceType: Plugin}}
    files: *chart
    refused: Argo CD has chosen a plug-in for api
  a plug-in that was discovered for one of several sources is refused:
    deployer: {<<: *application, spec: {sources: [*registry, *source]}, status: {sourceTypes: [Helm, Plugin]}}
    files: *chart
    refused: Argo CD has chosen a plug-in for api
  a plug-in that a file in the repository asks for is refused:
    deployer: *plain
    files: {<<: *chart, chart/.argocd-source.yaml: "plugin: {}"}
    refused: needs a plug-in
  a chart comes from a registry:
    deployer: {<<: *application, spec: {source: *registry}, status: {sourceType: Helm}}
    charts: {oci://registry.example.com/charts/store 2.1.0: *store}
    objects: {ConfigMap/api-store: {}}
  manifests in a registry are refused:
    deployer: {<<: *application, spec: {source: *registry}, status: {sourceType: Directory}}
    refused: holds manifests
  a folder in a registry is refused:
    deployer: {<<: *application, spec: {source: {<<: *registry, path: prod}}}
    refused: holds manifests
  the files of Image Updater replace the parameters:
    deployer:
      <<: *application
      spec: {source: {<<: *source, helm: {releaseName: own, parameters: [{name: gone, value: x}]}}}
    files:
      <<: *chart
      chart/.argocd-source.yaml: "{path: other, helm: {values: 'b: all', parameters: [{name: tag, value: all}]}}"
      chart/.argocd-source-api.yaml: "{helm: {parameters: [{name: tag, value: api}]}}"
      chart/.argocd-source-web.yaml: "{helm: {parameters: [{name: tag, value: web}]}}"
    objects: {ConfigMap/own-shop: {/values: {a: chart, b: all, tag: api}}}
  an Application in another namespace has that in the name of its file:
    deployer: {<<: *plain, metadata: {name: api, namespace: team}}
    cluster: [{kind: ConfigMap, metadata: {name: argocd-cm, namespace: argocd}}]
    files: {<<: *chart, chart/.argocd-source-team_api.yaml: "{helm: {values: 'a: team'}}"}
    objects: {ConfigMap/api-shop: {/values/a: team}}
  a chart of a repository has value files of its own:
    deployer:
      <<: *application
      spec:
        source: {repoURL: "https://charts.example.com", chart: store, targetRevision: 2.*, helm: {valueFiles: [values-large.yaml]}}
    charts: {https://charts.example.com/store 2.*: *store}
    objects: {ConfigMap/api-store: {/values/size: large}}
  dependencies come from the repository, and by the lock file:
    deployer: *plain
    files:
      <<: *chart
      chart/Chart.yaml: |
        apiVersion: v2
        name: shop
        version: 1.0.0
        dependencies:
          - {name: common, version: 0.1.0, repository: "file://../common"}
          - {name: store, alias: cache, version: ^2.0.0, repository: "oci://registry.example.com/charts"}
      chart/Chart.lock: |
        dependencies:
          - {name: common, version: 0.1.0, repository: "file://../common"}
          - {name: store, version: 2.1.0, repository: "oci://registry.example.com/charts"}
      chart/values.yaml: "{cache: {size: small}}"
      common/Chart.yaml: "{apiVersion: v2, name: common, version: 0.1.0}"
      common/templates/map.yaml: {link: ../../chart/templates/map.yaml}
    charts: {oci://registry.example.com/charts/store 2.1.0: *store}
    objects: {ConfigMap/api-shop: {}, ConfigMap/api-common: {}, ConfigMap/api-cache: {/values/size: small}}
    inputs: [common/values.yaml]
  a vendored dependency is not fetched:
    deployer: *plain
    files:
      chart/Chart.yaml: "{apiVersion: v2, name: shop, version: 1.0.0, dependencies: [{name: store, version: 2.1.0, repository: 'https://charts.example.com'}]}"
      chart/charts/any/Chart.yaml: "{apiVersion: v2, name: store, version: 2.1.0}"
      chart/charts/any/templates/map.yaml: *template
    objects: {ConfigMap/api-store: {}}
  a missing value file is refused:
    deployer: {<<: *application, spec: {source: {<<: *source, helm: {valueFiles: [prod.yaml]}}}}
    files: *chart
    refused: The source has no chart/prod.yaml.
  a value file may not be outside the repository:
    deployer: {<<: *application, spec: {source: {<<: *source, helm: {valueFiles: [../../values.yaml]}}}}
    files: *chart
    refused: does not lead to a file within the repository
  a link in a chart may not be absolute:
    deployer: *plain
    files: {<<: *chart, chart/data: {link: /data}}
    refused: The path chart/data does not lead to a file within the repository
  a file parameter cannot name a second file:
    deployer: {<<: *application, spec: {source: {<<: *source, helm: {fileParameters: [{name: "a=other,b", path: values.yaml}]}}}}
    files: *chart
    refused: The setting "a=other,b" is not valid
  the complaint of Helm is passed on:
    deployer: *plain
    files: {<<: *chart, chart/templates/fail.yaml: '{{ required "a tag is needed" .Values.tag }}'}
    refused: a tag is needed
