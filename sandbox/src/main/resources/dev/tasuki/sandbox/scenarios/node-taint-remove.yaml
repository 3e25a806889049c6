runbook: node-taint-remove
story:
  en: A node that was switched off is Ready again, and is still marked out of service.
  ja: 停止していたノードが Ready に戻りましたが、out-of-service の taint が残っています。
watch:
  node: /api/v1/nodes/repaired-$ROUND
arrange:
  - apply:
      apiVersion: v1
      kind: Node
      metadata: { name: repaired-$ROUND }
      spec:
        taints:
          - { key: dedicated, value: db, effect: NoSchedule }
          - { key: node.kubernetes.io/out-of-service, value: nodeshutdown, effect: NoExecute }
  - await: size(vars.node.spec.taints) == 2 && vars.node.status.conditions.exists(c, c.type == "Ready" && c.status == "True")
params: { node: repaired-$ROUND, steady: 0s }
finding: [would remove the taint]
recovered: ['vars.node.spec.taints.map(t, t.key) == ["dedicated"]']
afterwards: [{ delete: /api/v1/nodes/repaired-$ROUND }]
