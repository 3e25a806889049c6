# Layout and RendererIT describe the fields of a case.
shared:
  - &kustomization {kind: Kustomization, metadata: {name: apps, namespace: flux-system}}
  - &spec {sourceRef: {kind: GitRepository, name: deploy}, path: ./apps}
  - &plain {<<: *kustomization, spec: *spec}
  - &address {url: "https://git.example.com/shop/deploy.git", ref: {branch: main}}
  - &repository {kind: GitRepository, metadata: {name: deploy, namespace: flux-system}, spec: *address}
  - &api |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: api}
    spec: {template: {spec: {containers: [{name: api, image: "api:1"}]}}}
  - &broken "a: b: c"
cases:
  a folder without a kustomization is read at any depth, without links and ignored files:
    deployer: *plain
    cluster: [{<<: *repository, spec: {<<: *address, ignore: "/*\n!/apps/\n*.draft.yaml"}}]
    files:
      apps/deep/api.yml: *api
      apps/api.draft.yaml: *broken
      apps/a.json: *broken
      apps/link.yaml: {link: ../other.yaml}
      other.yaml: *broken
    objects: {Deployment/api: {}}
    inputs: [apps/new.yaml]
    unrelated: [other.yaml]
  the files that ignore others are inputs:
    deployer: *plain
    cluster: [*repository]
    files:
      .sourceignore: "# Not deployed\ndocs/\n*.yml"
      apps/.sourceignore: "!/api.yml"
      apps/api.yml: *api
      apps/other.yml: *broken
      apps/docs/a.yaml: *broken
    objects: {Deployment/api: {}}
    inputs: [.sourceignore]
  the tag of the repository takes precedence over its branch:
    deployer: *plain
    cluster: [{<<: *repository, spec: {<<: *address, ref: {branch: main, tag: v1}}}]
    repositories: {https://git.example.com/shop/deploy.git v1: {apps/api.yaml: *api, apps/.sops.yaml: *broken}}
    objects: {Deployment/api: {}}
  a folder with a kustomization stands for itself, and the settings are added:
    deployer:
      <<: *kustomization
      spec:
        <<: *spec
        targetNamespace: shop
        nameSuffix: -prod
        images: [{name: api, newTag: "2"}]
        patches: [{target: {kind: Deployment}, patch: "- {op: add, path: /spec/paused, value: true}"}]
        commonMetadata: {labels: {team: shop}}
    cluster: [*repository]
    files:
      apps/map.yaml: "{apiVersion: v1, kind: ConfigMap, metadata: {name: map}}"
      apps/api/kustomization.yaml: "resources: [../../base/api.yaml]"
      apps/api/unused.yaml: *broken
      base/api.yaml: *api
    objects:
      ConfigMap/map-prod: {}
      Deployment/api-prod:
        /metadata: {name: api-prod, namespace: shop, labels: {team: shop}}
        /spec: {paused: true, template: {spec: {containers: [{name: api, image: "api:2"}]}}}
    inputs: [base/api.yaml]
  an image keeps the name that the kustomization gives it:
    deployer: {<<: *kustomization, spec: {<<: *spec, images: [{name: api, newTag: "3"}]}}
    cluster: [*repository]
    files:
      apps/kustomization.yaml: "{resources: [api.yaml], images: [{name: api, newName: shop/api, newTag: 2}]}"
      apps/api.yaml: *api
    objects: {Deployment/api: {/spec/template/spec/containers/0/image: "shop/api:3"}}
  variables are substituted in the text, except those that a Secret may hold:
    deployer:
      <<: *kustomization
      spec:
        <<: *spec
        postBuild:
          substitute: {COUNT: "3", QUOTE: '"'}
          substituteFrom:
            - {kind: ConfigMap, name: settings}
            - {kind: ConfigMap, name: absent, optional: true}
            - {kind: Secret, name: secrets}
    cluster:
      - *repository
      - {kind: ConfigMap, metadata: {name: settings, namespace: flux-system}, data: {COUNT: "1", ZONE: ap-northeast-1a}}
    files:
      apps/a.yaml: |
        kind: A
        metadata: {name: a}
        spec:
          number: "${COUNT}"
          text: ${QUOTE}${COUNT}${QUOTE}
          lines: "${COUNT}\n"
          default: ${SIZE:=${COUNT}0}
          secret: api.${DOMAIN}
          escaped: $${COUNT} $COUNT
          forms: ${ZONE^^} ${ZONE%-*} ${ZONE##*-} ${ZONE:3:5} ${ZONE//-/_} ${#ZONE}
        ---
        kind: B
        metadata: {name: b, annotations: {kustomize.toolkit.fluxcd.io/substitute: disabled}}
        spec: ${COUNT}
    objects:
      A/a:
        /spec:
          number: 3
          text: "3"
          lines: "3\n"
          default: 30
          secret: api.${DOMAIN}
          escaped: ${COUNT} $COUNT
          forms: AP-NORTHEAST-1A ap-northeast 1a north ap_northeast_1a 15
      B/b: {/spec: "${COUNT}"}
  a ConfigMap of variables that cannot be read is named:
    deployer: {<<: *kustomization, spec: {<<: *spec, postBuild: {substituteFrom: [{kind: ConfigMap, name: settings}]}}}
    cluster: [*repository]
    files: {apps/api.yaml: *api}
    refused: needs the ConfigMap flux-system/settings
  a range of versions is refused:
    deployer: *plain
    cluster: [{<<: *repository, spec: {<<: *address, ref: {semver: 1.x}}}]
    refused: The GitRepository deploy uses spec.ref.semver
  a bucket is refused:
    deployer: {<<: *kustomization, spec: {sourceRef: {kind: Bucket, name: deploy}}}
    cluster: [{<<: *repository, kind: Bucket}]
    refused: The source is the Bucket deploy.
  a generated artifact has the folders and files that are copied into it:
    deployer: &generated {<<: *kustomization, spec: {sourceRef: {kind: ExternalArtifact, name: shop}, path: ./prod}}
    cluster:
      - *repository
      - &artifact
        kind: ExternalArtifact
        metadata: {name: shop, namespace: flux-system}
        spec: {sourceRef: {kind: ArtifactGenerator, name: all}}
      - kind: ArtifactGenerator
        metadata: {name: all, namespace: flux-system}
        spec:
          sources: &aliases [{alias: repo, kind: GitRepository, name: deploy}]
          artifacts:
            - {name: other, copy: [{from: "@repo/other/**", to: "@artifact/"}]}
            - name: shop
              copy:
                - {from: "@repo/shop/base", to: "@artifact/"}
                - {from: "@repo/shop/tokyo/**", to: "@artifact/prod/"}
                - {from: "@repo/settings/tokyo.yaml", to: "@artifact/prod/settings.yaml"}
    files:
      shop/base/api.yaml: *api
      shop/base/kustomization.yaml: "resources: [api.yaml]"
      shop/tokyo/kustomization.yaml: "{resources: [../base, settings.yaml], images: [{name: api, newTag: v2}]}"
      shop/tokyo/settings.yaml: *broken
      settings/tokyo.yaml: "{apiVersion: v1, kind: ConfigMap, metadata: {name: tokyo}}"
      other/a.yaml: *broken
    objects:
      Deployment/api: {/spec/template/spec/containers/0/image: "api:v2"}
      ConfigMap/tokyo: {}
    inputs: [shop/base/api.yaml, shop/tokyo/kustomization.yaml, settings/tokyo.yaml]
    unrelated: [other/a.yaml, prod/kustomization.yaml]
  a generated artifact that merges files is refused:
    deployer: *generated
    cluster:
      - *repository
      - *artifact
      - kind: ArtifactGenerator
        metadata: {name: all, namespace: flux-system}
        spec:
          sources: *aliases
          artifacts: [{name: shop, copy: [{from: "@repo/a.yaml", to: "@artifact/", strategy: Merge}]}]
    refused: The ArtifactGenerator all uses copy.strategy
