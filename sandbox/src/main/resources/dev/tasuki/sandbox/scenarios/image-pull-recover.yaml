runbook: image-pull-recover
story:
  en: The tag of the API's image was removed. One pod still runs it, and a new one cannot pull it.
  ja: API のイメージのタグが削除されました。1 個の Pod は稼働中ですが、新しい Pod は取得できません。
configuration: { shipped: [image-pull-recover, release-rollback] }    # the alert would start pod-crashloop-recover too
watch:
  api: /apis/apps/v1/namespaces/pull-$ROUND/deployments/api
  pods: /api/v1/namespaces/pull-$ROUND/pods
arrange:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: pull-$ROUND, name: api }
      spec:
        replicas: 2
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.7" }] }
  - await: vars.api.status.readyReplicas == 2
  - set: { pod: "vars.pods.items[0].metadata.name" }
  - await: vars.api.status.readyReplicas == 1
controllers:                              # its kubelet
  - each: /api/v1/namespaces/pull-$ROUND/pods
    when: vars.it.metadata.name == vars.pod && vars.it.status.containerStatuses[0].ready
    status: pod/image-pull-error
alert: { name: KubeContainerWaiting, labels: { namespace: pull-$ROUND, pod: "${vars.pod}", reason: ErrImagePull } }
finding: ["It would set registry.example/api:1.7@sha256:038d64929952cdd0bf339228a518241cc08643386b771da8df028bda8ecd9aaf"]
params: { steady: 5s }
recovered:
  - vars.api.spec.template.spec.containers[0].image.endsWith("@sha256:038d64929952cdd0bf339228a518241cc08643386b771da8df028bda8ecd9aaf")
  - vars.api.status.readyReplicas == 2
undo:
  at: patch deployments
  restores: [vars.api.spec]
