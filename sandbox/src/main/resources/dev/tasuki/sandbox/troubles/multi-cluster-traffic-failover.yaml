runbook: multi-cluster-traffic-failover
story:
  en: The other cluster of the shop is down, and this one has to take its traffic.
  ja: ショップのもう一方のクラスターが停止し、このクラスターがトラフィックを引き受けます。
aws:
  setup:
    - { operation: "route53:CreateHostedZone", with: { Name: shop$ROUND.example, CallerReference: failover-$ROUND }, as: zones/shop }
    - operation: route53:ChangeResourceRecordSets
      with:
        HostedZoneId: '${resources.zones.shop.HostedZone.Id.replace("/hostedzone/", "")}'
        ChangeBatch:
          Changes:
            - Action: CREATE
              ResourceRecordSet:
                { Name: api.shop$ROUND.example., Type: A, SetIdentifier: tokyo, Weight: 100, TTL: 1, ResourceRecords: [{ Value: 192.0.2.1 }] }
            - Action: CREATE
              ResourceRecordSet:
                { Name: api.shop$ROUND.example., Type: A, SetIdentifier: osaka, Weight: 0, TTL: 1, ResourceRecords: [{ Value: 192.0.2.2 }] }
watch:
  zone: { resource: zones/shop }
  records: { operation: "route53:ListResourceRecordSets", with: { HostedZoneId: '${vars.zone.HostedZone.Id.replace("/hostedzone/", "")}' } }
  api: /apis/apps/v1/namespaces/standby-$ROUND/deployments/api
arrange:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: standby-$ROUND, name: api }
      spec:
        selector: { matchLabels: { app: api } }
        template:
          metadata: { labels: { app: api } }
          spec: { containers: [{ name: api, image: "registry.example/api:1.7" }] }
  - await: vars.api.status.readyReplicas == 1
params:
  { zone: '${vars.zone.HostedZone.Id.replace("/hostedzone/", "")}', name: api.shop$ROUND.example, from: tokyo, to: osaka,
    namespace: standby-$ROUND, deployment: api, pods: 3, hold: 2s }
finding: [tokyo has the weight 100, 1 of the 3 pods]
kill-at: route53:ChangeResourceRecordSets
mended:
  - vars.api.status.readyReplicas == 3
  - vars.records.ResourceRecordSets.filter(r, has(r.Weight) && r.Weight > 0).map(r, r.SetIdentifier) == ["osaka"]
