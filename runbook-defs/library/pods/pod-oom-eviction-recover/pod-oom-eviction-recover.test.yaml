test: pod-oom-eviction-recover
given:
  target: { name: prod-a, region: ap-northeast-1 }
  params: { namespace: shop, workload: Deployment/api, steady: 5s }
  answers:
    kubernetes.recovery: { gone: true, summary: { en: The error rate has gone from 40 % to 0 %. } }
    why: { workload: Deployment/api, finding: { en: "It is killed at its memory limit 256Mi." }, causes: [{ kind: memory-limit, related: true, workload: Deployment/api, container: api, fix: { action: raise-memory, after: 384Mi, namespace: shop, object: Deployment/api } }] }
    find:
      { workload: Deployment/api, desired: 3, failing: 1, namespace: shop, lastRestart: now-2m,
        release: { revision: 41 }, fault: { pod: api-1, container: api, ended: OOMKilled, exitCode: 137,
        memoryLimitBytes: 268435456 } }
    trace: { way: pause, nearest: { kind: Application, namespace: argocd, name: shop, pauseHolds: true } }
    pause: { revision: b }
    argocd.pause-status: { state: "on" }
    workload-fails/latest: { failing: 1 }
    usual: { found: true, value: 250.4 }
    memory-fits/nodes: { items: [{ ready: true, allocatableMemoryBytes: 8589934592 }] }
    memory-fits/pods: {}
    node: {}
    crashLog: { containers: [{ text: "starting\npanic: no DATABASE_URL\n" }] }
    log: {}
    manifest: { metadata: { uid: u1 } }
    events: {}
    workload-may-roll/current: { rolls: true, available: 3, kept: 3, needed: 2, release: { revision: 41 } }
    seen: { observed: true }
    ready: { done: true, available: 3 }

cases:
  - name: the alert names a node
    alert: { name: KubeNodeEviction, labels: { cluster: prod-a, node: n1 } }
    expect: { starts: { target: prod-a, start: propose, params: { workload: Node/n1 } } }

  - name: diagnose needs no Prometheus
    mode: diagnose
    answers:
      usual: { error: invalid }
    expect: { outcome: done, message: "memory limit 256Mi. This pod: p99 use not measured", ran: [] }

  - name: Argo CD is paused, and a request that equals the limit grows with it
    answers:
      find:
        { workload: Deployment/api, desired: 3, failing: 1, namespace: shop, lastRestart: now-2m,
          managedBy: { tool: argocd, name: shop }, release: { revision: 41 },
          fault: { pod: api-1, container: api, ended: OOMKilled, exitCode: 137, memoryRequestBytes: 268435456,
          memoryLimitBytes: 268435456 } }
    responders:
      - { at: raise, by: hanako, approve: true }
    expect:
      outcome: done
      ran: [pause, memory/deployment]
      inputs: { memory/deployment: { container: api, memoryLimit: 384Mi, memoryRequest: 384Mi } }

  - name: an undo gives a Deployment its revision from before the run
    answers:
      find:
        { workload: Deployment/api, desired: 3, failing: 1, namespace: shop, lastRestart: now-2m,
          release: { revision: 41 }, fault: { pod: api-1, container: api, ended: OOMKilled, exitCode: 137,
          memoryLimitBytes: 268435456 } }
      ready: { error: denied }
    responders:
      - { at: raise, by: hanako, approve: true }
      - { at: settle/healthy/ready, by: taro, choose: undo, reason: it did not help }
    expect:
      outcome: failed
      ran: [memory/deployment]
      undone: [memory/deployment]
      inputs: { memory/deployment/undo/deploymentUndo: { kind: Deployment, name: api, toRevision: 41 } }

  - name: the pod that blocks a StatefulSet is deleted, and an undo brings the revision back
    answers:
      why: { workload: StatefulSet/api, causes: [{ kind: memory-limit, related: true, workload: StatefulSet/api, container: api, fix: { action: raise-memory, after: 384Mi, namespace: shop, object: StatefulSet/api } }] }
      find:
        { workload: StatefulSet/api, desired: 3, failing: 1, namespace: shop, lastRestart: now-2m,
          release: { revision: 41 }, fault: { pod: api-1, container: api, ended: OOMKilled, exitCode: 137,
          memoryLimitBytes: 268435456 } }
      ready: { error: denied }
      seen: { observed: true, blocking: [{ name: api-2, uid: u2 }] }
    responders:
      - { at: raise, by: hanako, approve: true }
      - { at: settle/unblock, by: hanako, approve: true }
      - { at: settle/healthy/ready, by: taro, choose: undo, reason: it did not help }
    expect:
      outcome: failed
      ran: [memory/statefulSet, settle/unblock.0/delete]
      undone: [memory/statefulSet]
      inputs: { memory/statefulSet/undo/statefulSetUndo: { kind: StatefulSet, name: api, toRevision: 41 } }

  - name: an undo gives a DaemonSet its revision from before the run
    answers:
      why: { workload: DaemonSet/api, causes: [{ kind: memory-limit, related: true, workload: DaemonSet/api, container: api, fix: { action: raise-memory, after: 384Mi, namespace: shop, object: DaemonSet/api } }] }
      find:
        { workload: DaemonSet/api, desired: 3, failing: 1, namespace: shop, lastRestart: now-2m,
          release: { revision: 41 }, fault: { pod: api-1, container: api, ended: OOMKilled, exitCode: 137,
          memoryLimitBytes: 268435456 } }
      ready: { error: denied }
    responders:
      - { at: raise, by: hanako, approve: true }
      - { at: settle/healthy/ready, by: taro, choose: undo, reason: it did not help }
    expect:
      outcome: failed
      ran: [memory/daemonSet]
      undone: [memory/daemonSet]
      inputs: { memory/daemonSet/undo/daemonSetUndo: { kind: DaemonSet, name: api, toRevision: 41 } }

  - name: a refused change lets Argo CD sync again
    answers:
      find:
        { workload: Deployment/api, desired: 3, failing: 1, namespace: shop, lastRestart: now-2m,
          managedBy: { tool: argocd, name: shop }, release: { revision: 41 },
          fault: { pod: api-1, container: api, ended: OOMKilled, exitCode: 137, memoryLimitBytes: 268435456 } }
      memory/deployment: { error: denied }
    responders:
      - { at: raise, by: hanako, approve: true }
      - { at: memory/deployment, by: taro, choose: undo, reason: it did not help }
    expect: { outcome: failed, ran: [pause], undone: [pause] }

  - name: a limit that no node can give is refused
    answers:
      memory-fits/nodes: { items: [{ ready: true, allocatableMemoryBytes: 536870912 }] }
    responders:
      - { at: raise, by: hanako, approve: true }
      - { at: raise, by: taro, choose: abort, reason: the guard holds the run }
    expect: { outcome: aborted, ran: [] }

  - name: requests that fill the cluster are refused
    answers:
      find:
        { workload: Deployment/api, desired: 3, failing: 1, namespace: shop, lastRestart: now-2m,
          release: { revision: 41 }, fault: { pod: api-1, container: api, ended: OOMKilled, exitCode: 137,
          memoryRequestBytes: 268435456, memoryLimitBytes: 268435456 } }
      memory-fits/pods: { items: [{ memoryRequestBytes: 7500000000 }] }
    responders:
      - { at: raise, by: hanako, approve: true }
      - { at: raise, by: taro, choose: abort, reason: the guard holds the run }
    expect: { outcome: aborted, ran: [] }

  - name: a paused workload is refused
    answers:
      workload-may-roll/current: { rolls: false, release: { revision: 41 } }
    responders:
      - { at: raise, by: hanako, approve: true }
      - { at: raise, by: taro, choose: abort, reason: the guard holds the run }
    expect: { outcome: aborted, ran: [] }

  - name: the pods recover before approval
    answers:
      workload-fails/latest: [{ failing: 1 }, { failing: 0 }]
    responders:
      - { at: raise, by: hanako, approve: true }
    expect: { outcome: no-action, message: "fails any more", ran: [] }

  - name: a workload of Flux is handed over
    answers:
      find:
        { workload: Deployment/api, desired: 3, failing: 1, namespace: shop, lastRestart: now-2m,
          managedBy: { tool: flux }, release: { revision: 41 },
          fault: { pod: api-1, container: api, ended: OOMKilled, exitCode: 137, memoryLimitBytes: 268435456 } }
      trace: { way: manual, note: { en: "The manifest is in apps/shop/." } }
    expect: { outcome: handed-over, message: "The manifest is in apps/shop/", ran: [] }

  - name: even an urgent limit goes through Git where a pause would not hold
    params: { urgent: true }
    answers:
      find:
        { workload: Deployment/api, namespace: shop, managedBy: { tool: argocd, name: shop },
          fault: { pod: api-1, container: api, ended: OOMKilled, memoryLimitBytes: 268435456 } }
      trace: { way: git }
    expect: { outcome: handed-over, message: "A pause would not hold", states: { inGit: done }, ran: [] }

  - name: a node has evicted nothing
    answers:
      find: { error: not-found }
    expect: { outcome: no-action, message: "no evicted pod", ran: [] }

  - name: an eviction for a pod's own limit is handed over
    answers:
      why: { workload: Deployment/api, finding: { en: "a storage limit of their own" }, causes: [{ kind: evicted-own-limit, related: true, workload: Deployment/api, fix: { action: manual } }] }
    expect: { outcome: handed-over, message: their own, ran: [] }

  - name: diagnose explains an eviction
    mode: diagnose
    answers:
      why: { workload: Deployment/api, finding: { en: "The node reports no pressure now." }, causes: [{ kind: evicted, related: true, object: Deployment/api, workload: Deployment/api, fix: { action: manual } }] }
      find:
        { namespace: shop, workload: Deployment/api, selector: app=api, fault: { pod: api-1, node: n1,
          status: Evicted } }
    expect: { outcome: done, message: "no pressure now", ran: [] }

  - name: evicted pods are deleted
    answers:
      why: { workload: Deployment/api, finding: { en: "The node reports no pressure now." }, causes: [{ kind: evicted, related: true, object: Deployment/api, workload: Deployment/api, fix: { action: manual } }] }
      find:
        { namespace: shop, workload: Deployment/api, selector: app=api, fault: { pod: api-1, node: n1,
          status: Evicted } }
      workload-fails/latest: { evicted: 2 }
      prune: { count: 2 }
    responders:
      - { at: evicted/prune, by: hanako, approve: true }
    expect: { outcome: done, verified: true, ran: [evicted/prune], inputs: { evicted/prune: { selector: app=api } } }

  - name: a deletion of evicted pods whose effect cannot be measured is not verified
    answers:
      kubernetes.recovery: { error: denied }
      why: { workload: Deployment/api, finding: { en: "The node reports no pressure now." }, causes: [{ kind: evicted, related: true, object: Deployment/api, workload: Deployment/api, fix: { action: manual } }] }
      find:
        { namespace: shop, workload: Deployment/api, selector: app=api, fault: { pod: api-1, node: n1,
          status: Evicted } }
      workload-fails/latest: { evicted: 2 }
      prune: { count: 2 }
    responders:
      - { at: evicted/prune, by: hanako, approve: true }
    expect: { outcome: done, verified: false, message: could not be measured }

  - name: a deletion of evicted pods after which the harm remains is handed over
    answers:
      kubernetes.recovery: { remains: true }
      why: { workload: Deployment/api, finding: { en: "The node reports no pressure now." }, causes: [{ kind: evicted, related: true, object: Deployment/api, workload: Deployment/api, fix: { action: manual } }] }
      find:
        { namespace: shop, workload: Deployment/api, selector: app=api, fault: { pod: api-1, node: n1,
          status: Evicted } }
      workload-fails/latest: { evicted: 2 }
      prune: { count: 2 }
    responders:
      - { at: evicted/prune, by: hanako, approve: true }
    expect: { outcome: handed-over, message: did not remove the harm }

  - name: a node under pressure is handed over
    answers:
      why: { workload: Deployment/api, finding: { en: "Node/n1 has had DiskPressure" }, causes: [{ kind: node-pressure, related: true, object: Node/n1, fix: { action: manual } }] }
      find:
        { namespace: shop, workload: Deployment/api, selector: app=api, fault: { pod: api-1, node: n1,
          status: Evicted } }
      node: { items: [{ conditions: { DiskPressure: "True", Ready: "True" } }] }
    expect: { outcome: handed-over, proposes: { runbook: node-retire, params: { node: n1 } }, ran: [] }

  - name: the alert names a pod
    alert: { name: KubernetesContainerOomKiller, labels: { cluster: prod-a, namespace: shop, pod: api-1 } }
    expect: { starts: { start: propose, params: { namespace: shop, workload: Pod/api-1 } } }

  - name: node-exporter names the node as its instance
    alert: { name: NodeMemoryHighUtilization, labels: { cluster: prod-a, instance: n1 } }
    expect: { starts: { start: propose, params: { workload: Node/n1 } } }

  - name: the Helm chart names the node by its address
    alert: { name: NodeFilesystemSpaceFillingUp, labels: { cluster: prod-a, instance: "10.0.0.7:9100" } }
    expect: { starts: { params: { workload: Node/10.0.0.7 } } }

  - name: an alarm of Container Insights names a pod
    alert: { source: cloudwatch, name: memory, cluster: prod-a,
             labels: { metric: pod_memory_utilization_over_pod_limit, ClusterName: prod-a, Namespace: shop, FullPodName: api-1 } }
    expect: { starts: { target: prod-a, start: diagnose, params: { namespace: shop, workload: Pod/api-1 } } }

  - name: the pods of an operator are resized in place, and their template stays
    params: { inPlace: true }
    answers:
      why: { workload: StatefulSet/api, causes: [{ kind: memory-limit, related: true, workload: StatefulSet/api, container: api, fix: { action: raise-memory, after: 384Mi, namespace: shop, object: StatefulSet/api } }] }
      find:
        { workload: StatefulSet/api, desired: 3, namespace: shop, lastRestart: now-2m, managedBy: { tool: controller },
          fault: { pod: api-1, container: api, ended: OOMKilled, memoryLimitBytes: 268435456 } }
    responders: [{ at: resize/pods, by: hanako, approve: true }]
    expect:
      outcome: done
      verified: true
      ran: [resize/statefulSet]
      inputs: { resize/statefulSet: { memoryLimit: 384Mi, memoryRequest: "", inPlace: true } }

  - name: a resize in place whose effect cannot be measured is not verified
    params: { inPlace: true }
    answers:
      kubernetes.recovery: { error: denied }
      why: { workload: StatefulSet/api, causes: [{ kind: memory-limit, related: true, workload: StatefulSet/api, container: api, fix: { action: raise-memory, after: 384Mi, namespace: shop, object: StatefulSet/api } }] }
      find:
        { workload: StatefulSet/api, desired: 3, namespace: shop, lastRestart: now-2m, managedBy: { tool: controller },
          fault: { pod: api-1, container: api, ended: OOMKilled, memoryLimitBytes: 268435456 } }
    responders: [{ at: resize/pods, by: hanako, approve: true }]
    expect: { outcome: done, verified: false, message: could not be measured }

  - name: a resize in place after which the harm remains is handed over
    params: { inPlace: true }
    answers:
      kubernetes.recovery: { remains: true }
      why: { workload: StatefulSet/api, causes: [{ kind: memory-limit, related: true, workload: StatefulSet/api, container: api, fix: { action: raise-memory, after: 384Mi, namespace: shop, object: StatefulSet/api } }] }
      find:
        { workload: StatefulSet/api, desired: 3, namespace: shop, lastRestart: now-2m, managedBy: { tool: controller },
          fault: { pod: api-1, container: api, ended: OOMKilled, memoryLimitBytes: 268435456 } }
    responders: [{ at: resize/pods, by: hanako, approve: true }]
    expect: { outcome: handed-over, message: did not remove the harm }

  - name: an undo gives the resized pods of a Deployment their limit and request back
    params: { inPlace: true }
    answers:
      find:
        { workload: Deployment/api, desired: 3, namespace: shop, lastRestart: now-2m,
          fault: { pod: api-1, container: api, ended: OOMKilled, memoryRequestBytes: 268435456, memoryLimitBytes: 268435456 } }
      ready: { error: denied }
    responders:
      - { at: resize/pods, by: hanako, approve: true }
      - { at: resize/healthy/ready, by: taro, choose: undo, reason: it did not help }
    expect:
      ran: [resize/deployment]
      inputs: { resize/deployment/undo/deploymentUndo: { memoryLimit: 256Mi, memoryRequest: 256Mi, inPlace: true } }

  - name: an undo gives the resized pods of a StatefulSet their limit and request back
    params: { inPlace: true }
    answers:
      why: { workload: StatefulSet/api, causes: [{ kind: memory-limit, related: true, workload: StatefulSet/api, container: api, fix: { action: raise-memory, after: 384Mi, namespace: shop, object: StatefulSet/api } }] }
      find:
        { workload: StatefulSet/api, desired: 3, namespace: shop, lastRestart: now-2m,
          fault: { pod: api-1, container: api, ended: OOMKilled, memoryRequestBytes: 268435456, memoryLimitBytes: 268435456 } }
      ready: { error: denied }
    responders:
      - { at: resize/pods, by: hanako, approve: true }
      - { at: resize/healthy/ready, by: taro, choose: undo, reason: it did not help }
    expect:
      ran: [resize/statefulSet]
      inputs: { resize/statefulSet/undo/statefulSetUndo: { memoryLimit: 256Mi, memoryRequest: 256Mi, inPlace: true } }

  - name: an undo gives the resized pods of a DaemonSet their limit and request back
    params: { inPlace: true }
    answers:
      why: { workload: DaemonSet/api, causes: [{ kind: memory-limit, related: true, workload: DaemonSet/api, container: api, fix: { action: raise-memory, after: 384Mi, namespace: shop, object: DaemonSet/api } }] }
      find:
        { workload: DaemonSet/api, desired: 3, namespace: shop, lastRestart: now-2m,
          fault: { pod: api-1, container: api, ended: OOMKilled, memoryRequestBytes: 268435456, memoryLimitBytes: 268435456 } }
      ready: { error: denied }
    responders:
      - { at: resize/pods, by: hanako, approve: true }
      - { at: resize/healthy/ready, by: taro, choose: undo, reason: it did not help }
    expect:
      ran: [resize/daemonSet]
      inputs: { resize/daemonSet/undo/daemonSetUndo: { memoryLimit: 256Mi, memoryRequest: 256Mi, inPlace: true } }

  - name: without a cause nothing is done
    answers:
      why: { workload: Deployment/api }
    expect: { outcome: no-action, ran: [] }

  - name: evicted pods are kept if the pressure returns
    answers:
      why: { workload: Deployment/api, causes: [{ kind: evicted, related: true, object: Deployment/api, workload: Deployment/api, fix: { action: manual } }] }
      find: { namespace: shop, workload: Deployment/api, selector: app=api, fault: { pod: api-1, node: n1, status: Evicted } }
      node: { items: [{ conditions: { DiskPressure: "True", Ready: "True" } }] }
    expect: { outcome: handed-over, message: n1 still has DiskPressure, ran: [] }

  - name: a higher limit after which the harm remains is handed over
    answers: { kubernetes.recovery: { remains: true } }
    responders: [{ at: raise, by: hanako, approve: true }]
    expect: { outcome: handed-over, message: did not remove the harm, ran: [memory/deployment] }

  - name: an init container is handed over
    answers:
      find: { workload: Deployment/api, namespace: shop, fault: { pod: api-1, container: api, init: true, ended: OOMKilled, memoryLimitBytes: 268435456 } }
    expect: { outcome: handed-over, proposes: { runbook: workload-diagnose }, ran: [] }

  - name: a release that leaks gets its rollback, also in an execution
    answers:
      why:
        causes:
          - { kind: memory-leak, related: true, workload: Deployment/api, container: api,
              fix: { action: roll-back, namespace: shop, object: Deployment/api } }
    expect: { outcome: handed-over, proposes: { runbook: workload-diagnose }, ran: [] }

  - name: a responder who names a percentage buys time for a release that leaks
    params: { percent: 200 }
    answers:
      why:
        causes:
          - { kind: memory-leak, related: true, workload: Deployment/api, container: api,
              fix: { action: roll-back, namespace: shop, object: Deployment/api } }
    responders: [{ at: raise, by: hanako, approve: true }]
    expect: { outcome: done, inputs: { memory/deployment: { memoryLimit: 512Mi } } }

  - name: no higher limit is offered for a leak without a release
    mode: diagnose
    answers:
      why:
        causes:
          - { kind: memory-leak, related: true, workload: Deployment/api, container: api,
              fix: { action: manual, namespace: shop, object: Deployment/api } }
    expect: { outcome: handed-over, proposes: false }

  - name: an execution still raises a limit that a release has lowered
    answers:
      why:
        causes:
          - { kind: memory-limit, related: true, workload: Deployment/api, container: api,
              fix: { action: roll-back, namespace: shop, object: Deployment/api } }
    responders: [{ at: raise, by: hanako, approve: true }]
    expect: { outcome: done, inputs: { memory/deployment: { memoryLimit: 384Mi } } }

  - name: the new limit is the one that the diagnosis proposes
    answers:
      why:
        causes:
          - { kind: memory-limit, related: true, workload: Deployment/api, container: api,
              fix: { action: raise-memory, after: 400Mi, namespace: shop, object: Deployment/api } }
    responders: [{ at: raise, by: hanako, approve: true }]
    expect: { outcome: done, inputs: { memory/deployment: { memoryLimit: 400Mi } } }

  - name: a container without a limit is handed over
    answers:
      why:
        causes:
          - { kind: memory-limit, related: true, workload: Deployment/api, container: api,
              fix: { action: manual, namespace: shop, object: Deployment/api } }
      find: { workload: Deployment/api, namespace: shop, fault: { pod: api-1, container: api, ended: OOMKilled } }
    expect: { outcome: handed-over, message: at their source, proposes: false }

  - name: an execution says so if the fault is already gone
    answers: { why: { clear: true } }
    responders: []
    expect: { outcome: no-action, message: already gone, ran: [] }
