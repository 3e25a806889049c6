# Layout and RendererIT describe the fields of a case.
shared:
  - &application {kind: Application, metadata: {name: api, namespace: argocd}}
  - &source {repoURL: "https://git.example.com/shop/deploy.git", path: app}
  - &plain {<<: *application, spec: {source: *source}}
  - &files
    app/a.yaml: "{kind: ConfigMap, metadata: {name: a}}"
    app/b.json: "{\n\t\"kind\": \"ConfigMap\",\n\t\"metadata\": {\"name\": \"b\"}\n}"
    app/deep/er/c.yml: "{kind: ConfigMap, metadata: {name: c}}"
    app/skipped.yaml: "# +argocd:skip-file-rendering\n{kind: ConfigMap, metadata: {name: skipped}}"
    app/template.yaml: "a: {{ b }: ["
    app/values.yaml: "replicas: 2"
    app/README.md: "kind: Text"
cases:
  only the manifests of the folder itself are read:
    deployer: *plain
    files: *files
    objects: {ConfigMap/a: {}, ConfigMap/b: {}}
    inputs: [app/new.yaml]
    unrelated: [application/a.yaml]
  a star in include and exclude also matches slashes:
    deployer:
      <<: *application
      spec: {source: {<<: *source, directory: {recurse: true, include: "{*.yml,*.json}", exclude: "[ab].*"}}}
    files: *files
    objects: {ConfigMap/c: {}}
  lists are flattened, and YAML is read as Kubernetes reads it:
    deployer: *plain
    files:
      app/list.yaml: "\uFEFF---\r\nkind: List\r\nitems:\r\n- kind: A\r\n  metadata: &m {name: a}\r\n  spec:\t{<<: *m, on: no, mode: 0644, size: 1e3, half: .5, port: '80', at: 12:30}\r\n---\r\nkind: List\r\nitems:\r\n"
    objects:
      A/a: {/spec: {name: a, "true": false, mode: 420, size: 1000, half: 0.5, port: "80", at: "12:30"}}
  a later source overrides an object of an earlier one:
    deployer:
      <<: *application
      spec: {destination: {namespace: shop}, sources: [*source, {<<: *source, path: ./over/}]}
    files:
      <<: *files
      over/a.yaml: "{kind: ConfigMap, metadata: {name: a, namespace: shop}, data: {from: over}}"
    objects: {ConfigMap/a: {/data/from: over}, ConfigMap/b: {}}
  the target of a link is an input:
    deployer: *plain
    files:
      app/a.yaml: {link: ../shared/a.yaml}
      shared/a.yaml: "{kind: ConfigMap, metadata: {name: a}}"
    objects: {ConfigMap/a: {}}
    inputs: [shared/a.yaml]
    unrelated: [shared/b.yaml]
  the dry source of the hydrator is rendered:
    deployer: {<<: *application, spec: {sourceHydrator: {drySource: *source}}}
    files: *files
    objects: {ConfigMap/a: {}, ConfigMap/b: {}}
  a link may not leave the repository:
    deployer: *plain
    files: {app/a.yaml: {link: ../../a.yaml}}
    refused: does not lead to a file within the repository
  links in a circle are refused:
    deployer: *plain
    files: {app/a.yaml: {link: b.yaml}, app/b.yaml: {link: a.yaml}}
    refused: does not lead to a file within the repository
  a broken manifest is named by its line:
    deployer: *plain
    files: {app/a.yaml: "apiVersion: v1\nkind: Secret\nmetadata: a: b\n"}
    refused: app/a.yaml is not valid YAML at line 3.
  a missing folder is refused:
    deployer: *plain
    files: {other/a.yaml: ""}
    refused: The source has no app.
  a submodule is refused:
    deployer: *plain
    files: {app: {submodule: true}}
    refused: app is a Git submodule
  Jsonnet is refused:
    deployer: *plain
    files: {app/main.jsonnet: "{}"}
    refused: app/main.jsonnet is Jsonnet
  a plug-in is refused:
    deployer: {<<: *application, spec: {source: {<<: *source, plugin: {name: vault}}}}
    refused: needs a plug-in (vault)
