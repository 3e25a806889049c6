# Layout and RendererIT describe the fields of a case.
shared:
  - &set {kind: ApplicationSet, metadata: {name: shop, namespace: argocd}}
  - &git {repoURL: "https://git.example.com/shop/deploy.git", revision: HEAD}
  - &files
    apps/Web_Shop/prod/config.yaml: "{image: {tag: '1.10'}, replicas: 2}"
    apps/api/prod/config.yaml: "{image: {tag: '2.0'}, replicas: 3, paused: true}"
    apps/api/test/config.yaml: "{image: {tag: '3.0'}, replicas: 1}"
    apps/old/README.md: ""
    apps/.hidden/README.md: ""
cases:
  each folder gives an Application:
    deployer:
      <<: *set
      spec:
        generators:
          - git:
              <<: *git
              directories: [{path: apps/*}, {path: apps/old, exclude: true}]
              template: {metadata: {}, spec: {project: "", destination: {namespace: own}}}
        template:
          metadata: {name: "{{path.basenameNormalized}}"}
          spec: {project: "{{ path[0] }}", source: {path: "{{path}}/{{unknown}}"}, destination: {namespace: all}}
    files: *files
    objects:
      Application/api: {/metadata/namespace: argocd}
      Application/web-shop:
        /spec: {project: apps, source: {path: "apps/Web_Shop/{{unknown}}"}, destination: {namespace: own}}
    inputs: [apps/new/a.yaml]
    unrelated: [README.md]
  files are selected, and merged with a list:
    deployer:
      <<: *set
      spec:
        generators:
          - merge:
              mergeKeys: [values.app]
              generators:
                - git: {<<: *git, files: [{path: apps/*/config.yaml}], values: {app: "{{path[1]}}"}}
                  selector: {matchExpressions: [{key: path.basename, operator: NotIn, values: [test]}]}
                - list: {elements: [{values: {app: api}, replicas: "9"}, {values: {app: other}}]}
        template:
          metadata: {name: "{{values.app}}"}
          spec: {source: {helm: {values: "{{image.tag}} {{replicas}}"}}}
    files: *files
    objects:
      Application/api: {/spec/source/helm/values: 2.0 9}
      Application/Web_Shop: {/spec/source/helm/values: 1.10 2}
  Go templates are evaluated, also in a matrix and a patch:
    deployer:
      <<: *set
      spec:
        goTemplate: true
        generators:
          - matrix:
              generators:
                - list: {elements: [{env: prod}]}
                - git: {<<: *git, files: [{path: "apps/*/{{ .env }}/config.yaml"}]}
        template:
          metadata: {name: "{{ index .path.segments 1 | normalize }}-{{ .env }}"}
          spec:
            source: {helm: {valuesObject: {"{{ .env }}": "{{ .image.tag }} x{{ .replicas }} {{ default `-` .absent }}"}}}
        templatePatch: |
          {{- if .paused }}
          spec: {syncPolicy: {automated: {enabled: false}}}
          {{- end }}
    files: *files
    objects:
      Application/api-prod: {/spec/source/helm/valuesObject/prod: 2.0 x3 -, /spec/syncPolicy/automated/enabled: false}
      Application/web-shop-prod: {/spec/source/helm/valuesObject/prod: 1.10 x2 -, /spec/syncPolicy: null}
    inputs: [apps/api/prod/config.yaml]
  the generator of clusters is refused:
    deployer: {<<: *set, spec: {generators: [{matrix: {generators: [{list: {}}, {clusters: {}}]}}]}}
    refused: The ApplicationSet shop has the generator clusters.
