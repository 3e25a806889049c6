block: node-survey
title: Read what manages a node, and what runs on it
parameters:
  node: { type: name, description: Its name }
steps:
  - id: object
    title: Labels and conditions of ${params.node}
    action: kubernetes.get
    with: { kind: Node, name: "${params.node}" }
  - id: plan
    title: What a drain would do
    action: kubernetes.drain-plan
    with: { node: "${params.node}" }
  - set:
      provisioner: >-
        steps.object.labels[?"eks.amazonaws.com/compute-type"].orValue("") == "auto" ? "auto-mode"
        : "karpenter.sh/nodepool" in steps.object.labels ? "karpenter"
        : steps.object.labels[?"eks.amazonaws.com/compute-type"].orValue("") == "fargate" ? "fargate"
        : steps.object.instanceId == "" ? "hybrid"
        : "eks.amazonaws.com/nodegroup" in steps.object.labels ? "managed-group" : "auto-scaling-group"
      faults: >-                          # a silent kubelet makes every condition Unknown
        sort(steps.object.conditions.filter(c, steps.object.conditions[c] == (c.endsWith("Ready") ? "False" : "True")))
        + (steps.object.conditions[?"Ready"].orValue("") == "Unknown" ? ["silent"] : [])
      obstacles: chunks(steps.plan.obstacles, [5])[?0].orValue([])
outputs:
  provisioner: vars.provisioner
  pool: >-                                # the labels that its replacement has too
    ["eks.amazonaws.com/nodegroup", "eks.amazonaws.com/compute-type", "karpenter.sh/nodepool"]
    .map(key, {"key": key, "value": steps.object.labels[?key].orValue("")})
  uid: steps.object.uid
  instance: steps.object.instanceId
  conditions: steps.object.conditions.map(c, c + "=" + steps.object.conditions[c]).join(", ")
  pods: steps.plan.evictsCount
  obstacles: 'chunks(steps.plan.obstacles.map(o, o.pod + " (" + o.kind + ")"), [5])[?0].orValue(["0"]).join(", ")'
  kindInWords: >-
    {"en": {"auto-mode": "EKS Auto Mode", "karpenter": "Karpenter", "fargate": "Fargate", "hybrid": "a hybrid node",
    "managed-group": "in a managed node group", "auto-scaling-group": "in an Auto Scaling group"}[vars.provisioner],
    "ja": {"auto-mode": "EKS Auto Mode", "karpenter": "Karpenter", "fargate": "Fargate", "hybrid": "ハイブリッドノード",
    "managed-group": "マネージドノードグループ", "auto-scaling-group": "Auto Scaling グループ"}[vars.provisioner]}
  conditionsInWords: >-
    {"en": listed(vars.faults.map(c, {"silent": "its kubelet has stopped reporting", "Ready": "its kubelet says that it is not ready",
    "DiskPressure": "it is short of disk space", "MemoryPressure": "it is short of memory",
    "PIDPressure": "it runs too many processes", "NetworkUnavailable": "its network is not set up"}[?c]
    .orValue(c.endsWith("Ready") ? "it fails the check " + c : "it reports " + c)), "it reports no fault at present"),
    "ja": listed(vars.faults.map(c, {"silent": "kubelet からの報告が途絶", "Ready": "kubelet が準備未完了と報告",
    "DiskPressure": "ディスク不足", "MemoryPressure": "メモリ不足", "PIDPressure": "プロセス数の超過",
    "NetworkUnavailable": "ネットワークが未設定"}[?c].orValue(c + " に異常")), "現在は異常の報告なし")}
  obstaclesInWords: >-
    {"en": listed(vars.obstacles.map(o, o.pod + " (" + {"budget": "a disruption budget keeps it", "local-data": "it has data on the node",
    "uncontrolled": "nothing would start it again", "opted-out": "it asks not to be evicted",
    "returns": "it would come back", "finalizer": "a finalizer holds it"}[?o.kind].orValue(o.because) + ")"), "none"),
    "ja": listed(vars.obstacles.map(o, o.pod + "（" + {"budget": "PDB が退避を拒否", "local-data": "ノード上にデータあり",
    "uncontrolled": "再作成されない", "opted-out": "退避しない指定あり", "returns": "同じノードに戻る",
    "finalizer": "finalizer あり"}[?o.kind].orValue(o.because) + "）"), "なし")}
