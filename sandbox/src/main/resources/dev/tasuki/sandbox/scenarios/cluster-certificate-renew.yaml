runbook: cluster-certificate-renew
story:
  en: The shop's certificate ends tomorrow. Its last issuance failed, and cert-manager pauses for hours.
  ja: ショップの証明書が明日失効します。前回の発行に失敗し、cert-manager は数時間の待機に入っています。
kinds: [{ apiVersion: cert-manager.io/v1, kind: Certificate, status: true }]
watch:
  tls: /apis/cert-manager.io/v1/namespaces/tls-$ROUND/certificates/shop
arrange:
  - apply:
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: { namespace: tls-$ROUND, name: shop }
      spec: { secretName: shop-tls, dnsNames: [shop.example.com], issuerRef: { name: acme } }
      status:
        revision: 7
        notAfter: ${now + duration("24h")}
        renewalTime: ${now - duration("696h")}
        conditions: [{ type: Ready, status: "True" }, { type: Issuing, status: "False", message: the order failed }]
controllers:                              # cert-manager
  - each: /apis/cert-manager.io/v1/namespaces/tls-$ROUND/certificates
    when: vars.it.status.conditions.exists(c, c.type == "Issuing" && c.status == "True")
    status:
      revision: 8
      notAfter: ${now + duration("2160h")}
      renewalTime: ${now + duration("1440h")}
      conditions: [{ type: Ready, status: "True" }]
alert: { name: CertManagerCertExpirySoon, labels: { namespace: cert-manager, exported_namespace: tls-$ROUND, name: shop } }
finding: [is overdue, the order failed]
recovered: [vars.tls.status.revision == 8]
