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
