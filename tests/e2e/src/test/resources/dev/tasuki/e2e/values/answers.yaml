  - id: fromScript
    script.read: cat /srv/outputs >>"$TASUKI_OUTPUT"
    with: { runner: web, outputs: { all: json, text0: string, whole0: int, real0: number, words: lines } }
  - id: fromHttp
    http.request: { system: api, method: GET, path: "/values/{name}", params: { name: given } }
    keep: { all: result.body }
  - id: fromKubernetes
    kubernetes.get: { apiVersion: apps/v1, kind: ControllerRevision, namespace: shop, name: given }
  - id: fromAws
    aws.call: { service: ec2, operation: DescribeTags }
  - { id: fromPlugin, action: values.get, with: { name: given } }
  - { id: fromRetry, action: values.echo, with: { value: unset } }
  - id: given
    set:
      all: >-
        {"script": cel.bind(said, steps.fromScript.outputs, merge(said.all,
           {"text0": dyn(said.text0), "whole0": dyn(said.whole0), "real0": dyn(said.real0), "words": dyn(said.words)})),
         "http": dyn(steps.fromHttp.all), "kubernetes": dyn(steps.fromKubernetes.data),
         "aws": json(steps.fromAws.tags[0].value), "plugin": dyn(steps.fromPlugin.value), "retry": dyn(steps.fromRetry.value)}
