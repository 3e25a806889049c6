runbook: namespace-cost-cap
story:
  en: An experiment keeps starting pods with GPUs, and OpenCost reports an anomaly.
  ja: 実験が GPU 付きの Pod を起動し続け、OpenCost が異常を報告しています。
watch:
  train: /apis/apps/v1/namespaces/costly-$ROUND/deployments/train
  quota: /api/v1/namespaces/costly-$ROUND/resourcequotas/tasuki-cost-cap
arrange:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: costly-$ROUND, name: train }
      spec:
        replicas: 4
        selector: { matchLabels: { app: train } }
        template:
          metadata: { labels: { app: train } }
          spec: { containers: [{ name: train, image: "registry.example/train:1" }] }
  - await: vars.train.status.readyReplicas == 4
metrics:                                  # 24 × (8 × 0.25 + 32 × 0.125 + 4 × 1) a day
  - { series: 'container_cpu_allocation{namespace="costly-$ROUND",pod="train",container="train",node="gpu-$ROUND"}', value: "8" }
  - { series: 'container_memory_allocation_bytes{namespace="costly-$ROUND",pod="train",container="train",node="gpu-$ROUND"}', value: "34359738368" }
  - { series: 'container_gpu_allocation{namespace="costly-$ROUND",pod="train",container="train",node="gpu-$ROUND"}', value: "4" }
  - { series: 'node_cpu_hourly_cost{node="gpu-$ROUND"}', value: "0.25" }
  - { series: 'node_ram_hourly_cost{node="gpu-$ROUND"}', value: "0.125" }
  - { series: 'node_gpu_hourly_cost{node="gpu-$ROUND"}', value: "1" }
alert: { name: OpenCostAnomalyDetected, labels: { round: "$ROUND", severity: warning } }
finding: [costly-$ROUND +240]
params: { namespace: costly-$ROUND }
recovered: [vars.quota.status.hard.pods == "5" && vars.train.status.readyReplicas == 4]
undo:
  at: patch resourcequotas
  restores: [has(vars.quota.spec)]
