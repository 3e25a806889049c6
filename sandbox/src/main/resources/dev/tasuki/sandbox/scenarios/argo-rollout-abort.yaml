runbook: argo-rollout-abort
story:
  en: The canary of an Argo Rollout returns errors, and no analysis stops it.
  ja: Argo Rollout のカナリアがエラーを返していますが、分析では止まりません。
kinds: [{ apiVersion: argoproj.io/v1alpha1, kind: Rollout, status: true }]
watch:
  rollout: /apis/argoproj.io/v1alpha1/namespaces/canary-$ROUND/rollouts/api
  stable: /apis/apps/v1/namespaces/canary-$ROUND/replicasets/api-old
arrange:
  - apply:
      apiVersion: argoproj.io/v1alpha1
      kind: Rollout
      metadata: { namespace: canary-$ROUND, name: api }
      spec: { replicas: 2, template: { spec: { containers: [{ name: api, image: "registry.example/api:1.8" }] } } }
      status: { currentPodHash: new, stableRS: old, updatedReplicas: 1, abort: false }
  - apply:
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata:
        namespace: canary-$ROUND
        name: api-old
        labels: { rollouts-pod-template-hash: old }
        ownerReferences: [{ apiVersion: argoproj.io/v1alpha1, kind: Rollout, name: api, uid: "${vars.rollout.metadata.uid}", controller: true }]
      spec:
        replicas: 1
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.7" }] }
  - await: vars.stable.status.readyReplicas == 1
controllers:                              # Argo Rollouts
  - each: /apis/argoproj.io/v1alpha1/namespaces/canary-$ROUND/rollouts
    when: vars.it.status.abort && !has(vars.it.status.abortedAt)
    status: { abortedAt: "${now}", phase: Degraded }
    then: [{ patch: /apis/apps/v1/namespaces/canary-$ROUND/replicasets/api-old, with: { spec: { replicas: 2 } } }]
params: { namespace: canary-$ROUND, rollout: api, steady: 5s }
finding: ["registry.example/api:1.8", It would abort the update]
recovered: [vars.rollout.status.abort, vars.stable.status.readyReplicas == 2]
undo:
  at: patch rollouts/status
  restores: [vars.rollout.status.abort]
