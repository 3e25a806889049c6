# Situations that change a node. The first lines of situations.yaml explain the fields.

taint:
  alone: true
  steps:
    - deploy: { pod: { nodeSelector: { kubernetes.io/hostname: $N2 } } }
    - ready
    - kubectl: [taint, node, $N2, "team=data:NoSchedule"]
    - replace
    - shows: untolerated taint
  findings: [{ runbook: pod-pending-resolve, ends: handed-over, says: ["does not tolerate the taint team:NoSchedule", $N2] }]
  fixes: [{ ends: handed-over, never: ["asks:"] }]
  afterwards: [{ kubectl: [taint, node, $N2, team-] }]
quarantine-not-enforced:
  alone: true
  steps: [{ deploy: {} }, ready]
  findings: [{ runbook: compromised-workload-quarantine, says: [enforces no NetworkPolicy, leaving 1 Ready] }]
  fixes: [{ runbook: compromised-workload-quarantine, ends: handed-over, stops: 1, says: ["Ready pods left to serve: 1", NOT contained] }]
  afterwards: [{ kubectl: [uncordon, $N1, $N2] }]
memory-pressure:
  alone: true
  steps:
    - deploy: { spec: { replicas: 1 }, pod: { nodeSelector: { kubernetes.io/hostname: $N2 } }, container: { resources: {} } }
    - ready
    - fill-memory: $N2
    - shows: untolerated taint
  findings: [{ runbook: pod-oom-eviction-recover, ends: handed-over, says: [Node/$N2 has had MemoryPressure, "next: node-retire"] }]
  afterwards: [{ relieve: $N2 }]
disk-pressure:
  alone: true
  steps:
    - deploy: { spec: { replicas: 1 }, pod: { nodeSelector: { kubernetes.io/hostname: $N2 } } }
    - ready
    - fill-disk: $N2
    - shows: untolerated taint
  findings: [{ runbook: pod-oom-eviction-recover, ends: handed-over, says: [Node/$N2 has had DiskPressure, "next: node-retire"] }]
  afterwards: [{ relieve: $N2 }]
drain-with-a-budget:                      # its pods ignore SIGTERM
  alone: true
  steps:
    - kubectl: [cordon, $N1]
    - deploy: { pod: { terminationGracePeriodSeconds: 10 }, first: "trap '' TERM" }
    - ready
    - kubectl: [uncordon, $N1]
    - kubectl: [create, poddisruptionbudget, single, --selector=app=api, --min-available=1]
  findings: [{ runbook: node-retire, says: [$N2, remove the node] }]
  fixes: [{ runbook: node-retire, with: { surge: false }, stops: 1 }]
dead-node:
  alone: true
  steps:
    - deploy:
        pod: { topologySpreadConstraints: [{ maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: api } } }] }
    - deploy:
        kind: StatefulSet
        name: store
        spec: { replicas: 1 }
        pod:
          nodeSelector: { kubernetes.io/hostname: $N2 }
          tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 1 }]
    - deploy: { kind: DaemonSet, name: agent }
    - ready
    - deploy: { name: agent, container: { image: "127.0.0.1:5000/app:v2" } }
    - ready
    - stop-kubelet: $N2
    - shows: deletionTimestamp
  findings:
    - { ends: handed-over, says: [Node/$N2, "next: node-replace"], never: [probe kills] }
    - { with: { workload: DaemonSet/agent }, ends: handed-over, says: [Node/$N2, "next: node-replace"], never: [would roll back] }
    - { with: { workload: StatefulSet/store }, ends: handed-over, says: [Node/$N2, node-volumes-release] }
    - { runbook: node-replace, says: [stopped reporting] }
  fixes: [{ runbook: node-replace, says: ["changed: Evict the pods of $N2", "changed: Replace the instance of $N2"] }]
