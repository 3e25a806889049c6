runbook: pod-oom-eviction-recover
story:
  en: A worker that Flux manages is killed at its memory limit. Its template has to stay as it is.
  ja: Flux が管理するワーカーがメモリ上限で強制終了されています。テンプレートは変更できません。
watch:
  worker: /apis/apps/v1/namespaces/resize-$ROUND/deployments/worker
  pods: /api/v1/namespaces/resize-$ROUND/pods
arrange:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: resize-$ROUND, name: worker, labels: { kustomize.toolkit.fluxcd.io/name: shop } }
      spec:
        replicas: 1
        selector: { matchLabels: { app: worker } }
        template:
          metadata: { labels: { app: worker }, annotations: { tasuki.dev/crashes: 256Mi } }
          spec: { containers: [{ name: worker, image: "registry.example/worker:1.7", resources: { limits: { memory: 256Mi } } }] }
  - await: vars.pods.items.exists(p, p.status.containerStatuses[0].restartCount > 0)
  - await: vars.pods.items.exists(p, has(p.status.containerStatuses[0].state.running))
controllers:                              # its kubelet
  - each: /api/v1/namespaces/resize-$ROUND/pods
    when: has(vars.it.status.containerStatuses[0].state.waiting)
    status: pod/oom-restarted             # only a container that runs can be resized
    restarts: 5
  - each: /api/v1/namespaces/resize-$ROUND/pods
    when: vars.it.spec.containers[0].resources.limits.memory == "384Mi" && !vars.it.status.containerStatuses[0].ready
    status: pod/ready
    restarts: 5
params: { namespace: resize-$ROUND, workload: Deployment/worker, inPlace: true, steady: 5s }
finding: [memory limit 256Mi, to 384Mi]
recovered:
  - vars.pods.items.map(p, p.spec.containers[0].resources.limits.memory) == ["384Mi"]
  - vars.worker.spec.template.spec.containers[0].resources.limits.memory == "256Mi"
undo:
  at: patch pods/resize
  restores: ["vars.pods.items.map(p, p.spec.containers[0].resources)"]
