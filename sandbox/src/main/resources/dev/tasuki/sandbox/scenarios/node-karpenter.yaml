runbook: node-replace
story:
  en: A node of Karpenter is NotReady and does not recover.
  ja: Karpenter のノードが NotReady になり、復旧しません。
kinds: [{ apiVersion: karpenter.sh/v1, kind: NodeClaim, scope: Cluster }]
watch:
  claim: /apis/karpenter.sh/v1/nodeclaims/general-$ROUND
  node: /api/v1/nodes/karpenter-$ROUND
arrange:
  - apply: { apiVersion: karpenter.sh/v1, kind: NodeClaim, metadata: { name: general-$ROUND, finalizers: [karpenter.sh/termination] }, status: { nodeName: karpenter-$ROUND } }
  - apply:
      apiVersion: v1
      kind: Node
      metadata:
        name: karpenter-$ROUND
        annotations: { tasuki.dev/unhealthy: "true" }
        labels: { karpenter.sh/nodepool: general }
      spec: { providerID: "aws:///ap-northeast-1a/i-0123456789abcdef0" }
      status: node/lost
controllers:
  - each: /apis/karpenter.sh/v1/nodeclaims
    when: has(vars.it.metadata.deletionTimestamp)
    patch: { metadata: { finalizers: null } }
    then: [{ delete: /api/v1/nodes/karpenter-$ROUND }]
params: { node: karpenter-$ROUND, patience: 5s, steady: 5s }
finding: [(Karpenter), its kubelet has stopped reporting]
recovered: [size(vars.claim) == 0, size(vars.node) == 0]
