runbook: multi-cluster-traffic-failover
story:
  en: The other cluster of the shop is down, and this one has to take its traffic.
  ja: ショップのもう一方のクラスターが停止し、このクラスターがトラフィックを引き受けます。
aws:                                      # moto compares no weights, and refuses one that a record once had
  resources:
    zones:
      Z0123456789:
        osaka: { Name: api.shop$ROUND.example., Type: A, SetIdentifier: osaka, Weight: 0, TTL: 1, ResourceRecords: [{ Value: 192.0.2.2 }] }
        tokyo: { Name: api.shop$ROUND.example., Type: A, SetIdentifier: tokyo, Weight: 100, TTL: 1, ResourceRecords: [{ Value: 192.0.2.1 }] }
  answers:
    - operation: route53:ListResourceRecordSets
      resource: zones/${request.HostedZoneId}
      answer: { ResourceRecordSets: ["${resource.osaka}", "${resource.tokyo}"] }
    - operation: route53:ChangeResourceRecordSets    # deletes both as they are, and creates both
      resource: zones/${request.HostedZoneId}
      while: { osaka: "${request.ChangeBatch.Changes.0.ResourceRecordSet}", tokyo: "${request.ChangeBatch.Changes.1.ResourceRecordSet}" }
      set: { osaka: "${request.ChangeBatch.Changes.2.ResourceRecordSet}", tokyo: "${request.ChangeBatch.Changes.3.ResourceRecordSet}" }
      answer: { ChangeInfo: { Id: "/change/${id}", Status: PENDING } }
    - { operation: "route53:ChangeResourceRecordSets", error: InvalidChangeBatch }
    - { operation: "route53:GetChange", answer: { ChangeInfo: { Status: INSYNC } } }
watch:
  zone: { resource: zones/Z0123456789 }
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
  { zone: Z0123456789, name: api.shop$ROUND.example, from: tokyo, to: osaka,
    namespace: standby-$ROUND, deployment: api, pods: 3, hold: 2s }
finding: [tokyo has the weight 100, 1 of the 3 pods]
kill-at: route53:ChangeResourceRecordSets
outcome: unverified                       # the runbook measures no request
recovered:
  - vars.api.status.readyReplicas == 3
  - vars.zone.tokyo.Weight == 0 && vars.zone.osaka.Weight == 100
undo:
  at: route53:ChangeResourceRecordSets
  restores: [vars.zone.tokyo.Weight, vars.zone.osaka.Weight]
