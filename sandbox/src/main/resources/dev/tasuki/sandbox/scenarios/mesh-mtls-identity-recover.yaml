runbook: mesh-mtls-identity-recover
story:
  en: The shop now demands mTLS, and an old DestinationRule has callers send plain text.
  ja: ショップが mTLS 必須になりましたが、古い DestinationRule が呼び出し元に平文を送らせています。
kinds:
  - { apiVersion: security.istio.io/v1, kind: PeerAuthentication }
  - { apiVersion: networking.istio.io/v1, kind: DestinationRule }
watch:
  rule: /apis/networking.istio.io/v1/namespaces/mtls-$ROUND/destinationrules/api
  policy: /apis/security.istio.io/v1/namespaces/mtls-$ROUND/peerauthentications/default
arrange:
  - apply:
      { apiVersion: security.istio.io/v1, kind: PeerAuthentication, metadata: { namespace: mtls-$ROUND, name: default },
        spec: { mtls: { mode: STRICT } } }
  - apply:
      { apiVersion: networking.istio.io/v1, kind: DestinationRule, metadata: { namespace: mtls-$ROUND, name: api },
        spec: { host: api, trafficPolicy: { tls: { mode: DISABLE } } } }
params: { namespace: mtls-$ROUND, relaxFor: 5m }
finding: ["plain text: api"]
kill-at: patch peerauthentications
outcome: unverified                       # no metric here shows the harm
recovered:
  - vars.rule.spec.trafficPolicy.tls.mode == "ISTIO_MUTUAL"
  - vars.policy.spec.mtls.mode == "STRICT"
undo:
  at: patch peerauthentications
  restores: [vars.rule.spec, vars.policy.spec]
