runbook: k8s-audit-falco-restore
story:
  en: Somebody has switched the audit log of the cluster off.
  ja: 何者かがクラスターの監査ログを無効にしました。
configuration: { clusters: { prod-a: { eks-name: shop } } }
aws:
  resources:
    logging:
      shop: { status: ACTIVE, logging: { clusterLogging: [{ enabled: false, types: [audit, authenticator] }] } }
  answers:
    - { operation: "eks:DescribeCluster", resource: logging/shop, answer: { cluster: "${resource}" } }
    - { operation: "eks:DescribeUpdate", answer: { update: { status: Successful } } }
    - { operation: "eks:UpdateClusterConfig", resource: logging/shop, set: { logging: "${request.logging}" },
        answer: { update: { id: "${uuid}" } } }
    - { operation: "logs:FilterLogEvents", answer: { events: [{ message: "{}" }] } }
watch:
  cluster: { resource: logging/shop }
alert:
  source: eventbridge
  name: AWS API Call via CloudTrail
  detail:
    eventSource: eks.amazonaws.com
    eventName: UpdateClusterConfig
    requestParameters: { name: shop, logging: { clusterLogging: [{ enabled: false, types: [audit, authenticator] }] } }
finding: ["Logs that are off: audit, authenticator"]
recovered: ["vars.cluster.logging.clusterLogging[0].enabled"]
