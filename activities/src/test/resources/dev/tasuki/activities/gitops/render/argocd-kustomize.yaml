# Layout and RendererIT describe the fields of a case.
shared:
  - &application {kind: Application, metadata: {name: api, namespace: argocd}}
  - &source {repoURL: "https://git.example.com/shop/deploy.git", path: prod}
  - &plain {<<: *application, spec: {source: *source}}
  - &base
    base/kustomization.yml: "resources: [api.yaml]"
    base/api.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: api}
      spec:
        template:
          spec:
            containers: [{name: api, image: "api:1"}, {name: proxy, image: "registry.example.com:5000/proxy:1"}]
  - &unrestricted
    - kind: ConfigMap
      metadata: {name: argocd-cm, namespace: argocd}
      data: {kustomize.buildOptions: --enable-helm --load-restrictor LoadRestrictionsNone}
cases:
  only the files that are named are inputs:
    deployer: {<<: *application, spec: {source: {<<: *source, directory: {recurse: false, jsonnet: {}}}}}
    files:
      <<: *base
      prod/kustomization.yaml: |
        Resources: [../base]
        patches: [{path: patch.yaml}]
        transformers: [../transformers]
        generatorOptions: {disableNameSuffixHash: yes}
        configMapGenerator: [{name: settings, files: [motd=texts/hello], envs: [.env]}]
      prod/patch.yaml: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: api}, spec: {replicas: 3}}"
      prod/pause.yaml: "- {op: add, path: /spec/paused, value: true}"
      prod/texts/hello: hello
      prod/.env: PORT=80
      transformers/kustomization.yaml: "resources: [pause.yaml]"
      transformers/pause.yaml: "{apiVersion: builtin, kind: PatchTransformer, metadata: {name: p}, path: pause.yaml, target: {kind: Deployment}}"
    objects:
      Deployment/api: {/spec/replicas: 3, /spec/paused: true}
      ConfigMap/settings: {/data: {motd: hello, PORT: "80"}}
    inputs: [base/api.yaml, base/kustomization.yml, prod/pause.yaml, prod/.env, prod/.argocd-source-api.yaml]
    unrelated: [base/README.md, prod/.argocd-source-web.yaml]
  the settings of the Application edit the kustomization:
    deployer:
      <<: *application
      spec:
        source:
          <<: *source
          kustomize:
            namePrefix: new-
            namespace: shop
            images: ["api=*:3", "registry.example.com:5000/proxy:2"]
            replicas: [{name: api, count: "4"}]
            commonLabels: {app: $ARGOCD_APP_NAME}
            labelWithoutSelector: true
            commonAnnotations: {app: $ARGOCD_APP_NAME}
            components: [../paused, ../absent]
            ignoreMissingComponents: true
            patches: [{target: {kind: Deployment}, patch: "- {op: add, path: /spec/minReadySeconds, value: 5}"}]
    files:
      <<: *base
      prod/kustomization.yaml: "{resources: [../base], namePrefix: old-, images: [{name: api, newName: shop/api, newTag: '2'}]}"
      paused/kustomization.yaml: |
        apiVersion: kustomize.config.k8s.io/v1alpha1
        kind: Component
        patches: [{target: {kind: Deployment}, patch: "- {op: add, path: /spec/paused, value: true}"}]
    objects:
      Deployment/new-api:
        /metadata: {name: new-api, namespace: shop, labels: {app: api}, annotations: {app: $ARGOCD_APP_NAME}}
        /spec/template/spec/containers/0/image: shop/api:3
        /spec/template/spec/containers/1/image: registry.example.com:5000/proxy:2
        /spec/selector: null
        /spec/replicas: 4
        /spec/paused: true
        /spec/minReadySeconds: 5
    inputs: [absent/kustomization.yaml]
  an image of Image Updater replaces the whole entry:
    deployer: *plain
    files:
      <<: *base
      prod/kustomization.yaml: "{resources: [../base], images: [{name: api, newName: shop/api, newTag: '2'}]}"
      prod/.argocd-source-api.yaml: "kustomize: {images: ['api:3']}"
    objects: {Deployment/api: {/spec/template/spec/containers/0/image: "api:3"}}
  a remote base is read from its repository:
    deployer: *plain
    files: {prod/kustomization.yaml: "resources: ['https://git.example.com/shop/bases.git//base?ref=v1']"}
    repositories: {https://git.example.com/shop/bases.git v1: *base}
    objects: {Deployment/api: {}}
    inputs: [base/api.yaml]
  a base may be a link:
    deployer: *plain
    files: {<<: *base, prod/kustomization.yaml: "resources: [common]", prod/common: {link: ../base}}
    objects: {Deployment/api: {}}
    inputs: [prod/common, base/api.yaml]
  a file outside the folder needs the option of Argo CD:
    deployer: *plain
    files: &reaching {<<: *base, prod/kustomization.yaml: "resources: [../base/api.yaml]"}
    refused: is not in or below
  with that option it is read:
    deployer: *plain
    cluster: *unrestricted
    files: *reaching
    objects: {Deployment/api: {}}
  even then no file outside the repository is read:
    deployer: *plain
    cluster: *unrestricted
    files: {prod/kustomization.yaml: "configMapGenerator: [{name: a, FILES: [a=/data/a]}]"}
    refused: The path /data/a does not lead to a file within the repository
  a base may not be outside the repository:
    deployer: *plain
    files: {prod/kustomization.yaml: "resources: [../../base]"}
    refused: does not lead to a file within the repository
  a file is not downloaded:
    deployer: *plain
    files: {prod/kustomization.yaml: "resources: ['https://git.example.com/shop/releases/install.yaml']"}
    refused: Tasuki does not download single files
  a plug-in is refused:
    deployer: *plain
    files:
      prod/kustomization.yaml: "generators: [secrets.yaml]"
      prod/secrets.yaml: "{apiVersion: example.com/v1, kind: Decrypter, metadata: {name: a}}"
    refused: needs a plug-in (Decrypter)
  charts are inflated, and then changed like other resources:
    deployer: *plain
    cluster: *unrestricted
    files:
      prod/kustomization.yaml: |
        namePrefix: prod-
        helmGlobals: {chartHome: ../charts}
        helmCharts:
          - {name: store, repo: "https://charts.example.com", version: 2.1.0, releaseName: store,
             valuesFile: values.yaml, valuesInline: {b: inline, c: inline}, additionalValuesFiles: [more.yaml]}
          - {name: own, releaseName: own, valuesMerge: merge, valuesInline: {a: inline, b: inline}}
      prod/values.yaml: "{a: file, b: file}"
      prod/more.yaml: "{c: more}"
      charts/own/Chart.yaml: "{apiVersion: v2, name: own, version: 1.0.0}"
      charts/own/values.yaml: "{a: 'yes'}"
      charts/own/templates/map.yaml: &map |
        {apiVersion: v1, kind: ConfigMap, metadata: {name: {{ .Release.Name }} }, data: {{ toJson .Values }} }
    charts:
      https://charts.example.com/store 2.1.0:
        {Chart.yaml: "{apiVersion: v2, name: store, version: 2.1.0}", templates/map.yaml: *map}
    objects:
      ConfigMap/prod-store: {/data: {a: file, b: inline, c: more}}
      ConfigMap/prod-own: {/data: {a: "yes", b: inline}}
    inputs: [prod/more.yaml, charts/own/values.yaml]
  the login in a refused address is masked:
    deployer: *plain
    files: {prod/kustomization.yaml: "resources: ['https://ci:s3cr3t-word@git.example.com/shop/releases/install.yaml']"}
    refused: "***@git.example.com"
