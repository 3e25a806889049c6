runbook: cluster-dns-recover
story:
  en: Somebody has scaled CoreDNS down to one pod, and lookups are slow.
  ja: CoreDNS が 1 個の Pod に縮小され、名前解決が遅くなっています。
configuration: { clusters: { prod-a: { may-change: [kube-system] } } }
watch:
  dns: /apis/apps/v1/namespaces/kube-system/deployments/coredns
arrange:
  - apply: { apiVersion: v1, kind: ConfigMap, metadata: { namespace: kube-system, name: coredns }, data: { Corefile: ".:53 { }" } }
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: kube-system, name: coredns }
      spec:
        replicas: 1
        selector: { matchLabels: { k8s-app: kube-dns } }
        template:
          metadata: { labels: { k8s-app: kube-dns } }
          spec: { containers: [{ name: coredns, image: "registry.example/coredns:1.12" }] }
  - await: vars.dns.status.readyReplicas == 1
metrics:
  - { series: 'coredns_dns_responses_total{rcode="NOERROR",round="$ROUND"}', per-second: "900" }
alert: { name: CoreDNSLatencyHigh, labels: { round: "$ROUND" } }
finding: [1 of 1 pod of CoreDNS, scale it to 2]
params: { steady: 5s }
recovered: [vars.dns.status.readyReplicas == 2]
undo:
  at: patch deployments/scale
  restores: [vars.dns.spec.replicas]
afterwards: [{ delete: /apis/apps/v1/namespaces/kube-system/deployments/coredns }]
