runbook: mesh-traffic-recover
story:
  en: A new AuthorizationPolicy refuses the shop's own callers. It is suspended while its owners fix it.
  ja: 新しい AuthorizationPolicy がショップ自身の呼び出しを拒否しています。修正の間、一時停止します。
kinds: [{ apiVersion: security.istio.io/v1, kind: AuthorizationPolicy }]
watch:
  policy: /apis/security.istio.io/v1/namespaces/denied-$ROUND/authorizationpolicies/no-batch
arrange:
  - apply:
      apiVersion: security.istio.io/v1
      kind: AuthorizationPolicy
      metadata: { namespace: denied-$ROUND, name: no-batch, annotations: { owner: shop } }
      spec: { action: DENY, rules: [{}] }
controllers:                              # its owners, who fix it meanwhile
  - each: /apis/security.istio.io/v1/namespaces/denied-$ROUND/authorizationpolicies
    when: vars.it.metadata.annotations["istio.io/dry-run"] == "true" && size(vars.it.spec.rules[0]) == 0
    patch: { spec: { rules: [{ from: [{ source: { namespaces: [batch] } }] }] } }
params: { namespace: denied-$ROUND, service: api, suspend: no-batch, suspendFor: 5m }
finding: [The DENY policy no-batch is enforced]
kill-at: patch authorizationpolicies
outcome: unverified                       # no metric here shows the harm
recovered:
  - size(vars.policy.spec.rules[0]) == 1
  - vars.policy.metadata.annotations["istio.io/dry-run"] == "false"
undo:
  at: patch authorizationpolicies
  restores: ['vars.policy.metadata.annotations[?"istio.io/dry-run"].orValue("false")']
