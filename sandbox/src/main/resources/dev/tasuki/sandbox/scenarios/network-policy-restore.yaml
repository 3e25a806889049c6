runbook: network-policy-restore
story:
  en: Somebody has edited a NetworkPolicy, and the API is cut off from its clients.
  ja: NetworkPolicy が編集され、API がクライアントから遮断されました。
watch:
  policy: /apis/networking.k8s.io/v1/namespaces/policy-$ROUND/networkpolicies/api
arrange:
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { namespace: policy-$ROUND, name: api }
      spec:
        podSelector: { matchExpressions: [{ key: app, operator: In, values: [api] }] }
        policyTypes: [Ingress, Egress]
        egress: [{ to: [{ namespaceSelector: {} }] }]
params:
  namespace: policy-$ROUND
  policy: api
  saved: '{"podSelector": {"matchLabels": {"app": "api"}}, "ingress": [{"from": [{"podSelector": {}}], "ports": [{"port": 8080}]}]}'
  steady: 5s
finding: [api differs from the saved spec]
outcome: unverified                       # no metric here shows the harm
recovered:
  - vars.policy.spec.policyTypes == ["Ingress"] && !has(vars.policy.spec.egress)
  - vars.policy.spec.ingress[0].ports[0].port == 8080 && has(vars.policy.spec.ingress[0].from[0].podSelector)
undo:
  at: patch networkpolicies
  restores: [vars.policy.spec]
