test: eks-upgrade
given:
  target: { name: prod-a, eks: shop }
  params: { version: "1.34", backup: velero-0105, soak: 5s }
  answers:
    outdated: {}
    aws.support.case: { caseId: case-1 }
    cluster: { cluster: { version: "1.33", status: ACTIVE, resourcesVpcConfig: { subnetIds: [subnet-1] } } }
    insights: {}
    subnets: {}
    kubernetes.list: {}
    addonNames: { addons: [kube-proxy, coredns] }
    audit/addons.0/installed: { addon: { addonVersion: v1.12.9 } }
    audit/addons.1/installed: { addon: { addonVersion: v1.33.0 } }
    offered:
      addons:
        - addonVersions:
            - { addonVersion: v1.34.0, compatibilities: [ { clusterVersion: "1.34", defaultVersion: true } ] }
            - { addonVersion: v1.33.0 }
            - { addonVersion: v1.12.9 }
    groupNames: { nodegroups: [workers, gpu] }
    audit/groups.0/group: { nodegroup: { version: "1.33", amiType: AL2023_x86_64_STANDARD } }
    audit/groups.1/group: { nodegroup: { version: "1.33", amiType: CUSTOM } }
    no-production-fire/critical: {}
cases:
  - name: diagnose lists only what needs an update and changes nothing
    mode: diagnose
    expect: { outcome: done, ran: [], asked: [], message: "(kube-proxy v1.34.0) and the node groups (workers)" }
  - name: control plane, add-ons and nodes are updated in this order
    answers: { left: { items: [ { kubeletMinor: 33 }, { kubeletMinor: 34 } ] } }
    responders:
      - { at: controlPlane, by: hanako, approve: true }
      - { at: controlPlane, by: taro, approve: true }
      - { at: addons, by: hanako, approve: true }
      - { at: groups.0/replace, by: hanako, approve: true }
      - { at: groups.0/replace, by: taro, approve: true }
    expect: { outcome: done, ran: [controlPlane, addons.0/update, groups.0/replace], message: "to replace: 1" }
  - name: a second start goes on with the nodes, and names what is down already
    answers:
      cluster: { cluster: { version: "1.34", status: ACTIVE } }
      addonNames: {}
      before: { items: [ { namespace: shop, name: api, uid: u1, replicas: 3 } ] }
    responders:
      - { at: groups.0/replace, by: hanako, approve: true }
      - { at: groups.0/replace, by: taro, approve: true }
    expect: { outcome: done, ran: [groups.0/replace], message: "down before this run (shop/api)" }
  - name: no version is skipped
    params: { version: "1.35" }
    expect: { outcome: refused, ran: [], message: the next is 1.34 }
  - name: every obstacle is named
    answers:
      insights: { insights: [ { name: Removed APIs, insightStatus: { status: ERROR } } ] }
      subnets: { subnets: [ { subnetId: subnet-1, availableIpAddressCount: 4 } ] }
      audit/nodes: { items: [ { kubeletMinor: 30, kubeletVersion: v1.30.1 }, { kubeletMinor: 31 } ] }
      budgets: { items: [ { namespace: shop, name: db, expectedPods: 1 } ] }
      offered: {}
    expect:
      outcome: refused
      ran: []
      message: >-
        Removed APIs, subnet-1 has fewer than 5 free addresses, kubelet v1.30.1 is too old,
        PodDisruptionBudget shop/db allows no eviction, coredns v1.12.9
  - name: nodes that are down stop it
    answers: { nodes-mostly-ready/nodes: { items: [ {}, {}, { ready: true } ] }, addonNames: {}, groupNames: {} }
    responders:
      - { at: controlPlane, by: hanako, approve: true }
      - { at: controlPlane, by: taro, approve: true }
      - { at: controlPlane, by: taro, choose: abort, after: 1m, reason: nodes first }
    expect: { outcome: aborted, ran: [] }
  - name: a critical alert stops it
    answers: { no-production-fire/critical: { alerts: [ { name: CheckoutDown } ] }, addonNames: {}, groupNames: {} }
    responders:
      - { at: controlPlane, by: hanako, approve: true }
      - { at: controlPlane, by: taro, approve: true }
      - { at: controlPlane, by: taro, choose: abort, after: 1m, reason: the incident first }
    expect: { outcome: aborted, ran: [] }
  - name: an incident in the middle stops it, and nothing is downgraded
    answers: { no-production-fire: [ { holds: true }, { holds: false } ] }
    responders:
      - { at: controlPlane, by: hanako, approve: true }
      - { at: controlPlane, by: taro, approve: true }
      - { at: addons, by: hanako, approve: true }
      - { at: addons, by: taro, choose: undo, reason: an incident }
    expect: { outcome: failed, ran: [controlPlane], undone: [] }
  - name: a deployment that breaks keeps the nodes as they are
    params: { soak: 2m }
    answers: { soak: { items: [ { name: api, uid: u1, replicas: 3, readyReplicas: 1 } ] }, addonNames: {} }
    responders:
      - { at: controlPlane, by: hanako, approve: true }
      - { at: controlPlane, by: taro, approve: true }
      - { at: soak, by: taro, choose: abort, after: 1m, reason: api is down }
    expect: { outcome: aborted, ran: [controlPlane] }
  - name: someone else upgrades before approval
    answers:
      eks-behind/cluster: [ { cluster: { version: "1.33" } }, { cluster: { version: "1.34" } } ]
      eks-behind/nodes: { items: [ { kubeletMinor: 34 } ] }
      addonNames: {}
      groupNames: {}
    responders: [ { at: controlPlane, by: hanako, approve: true }, { at: controlPlane, by: taro, approve: true } ]
    expect: { outcome: no-action, message: have 1.34 already, ran: [] }
  - name: a misspelled node group is not passed over
    params: { nodegroups: [wrokers] }
    expect: { outcome: refused, ran: [], message: "workers, gpu" }
  - name: nothing is upgraded without a backup
    params: { backup: "" }
    expect: { outcome: refused, ran: [], message: "that you made" }
  - name: a backup that is incomplete holds the upgrade until it is taken again
    params: { backup: "", velero: velero }
    answers: { taken: [ { status: { phase: PartiallyFailed } }, { status: { phase: Completed } } ], addonNames: {}, groupNames: {} }
    responders:
      - { at: fresh/take, by: hanako, approve: true }
      - { at: fresh/take, by: taro, approve: true }
      - { at: fresh/taken, by: jiro, choose: retry }
      - { at: fresh/take, by: hanako, approve: true }
      - { at: fresh/take, by: taro, approve: true }
      - { at: controlPlane, by: hanako, approve: true }
      - { at: controlPlane, by: taro, approve: true }
    expect: { outcome: done, ran: [fresh/take, fresh/take, controlPlane] }
  - name: a mismatch of versions is diagnosed
    alert: { name: KubeVersionMismatch, labels: { cluster: prod-a } }
    expect: { starts: { target: prod-a, start: diagnose } }
  - name: the end of support is diagnosed for the cluster that AWS names
    alert: { source: health, name: AWS_EKS_PLANNED_LIFECYCLE_EVENT,
             labels: { entity: "arn:aws:eks:eu-west-1:111122223333:cluster/shop" } }
    expect: { starts: { target: "arn:aws:eks:eu-west-1:111122223333:cluster/shop", start: diagnose } }
  - name: a control plane that fails gets a Support case at once
    answers: { controlPlane: { error: invalid } }
    responders:
      - { at: controlPlane, by: hanako, approve: true }
      - { at: controlPlane, by: taro, approve: true }
    expect: { outcome: failed, inputs: { controlPlaneCase/support: { key: upgrade-prod-a-1.34 } } }
  - name: a missing right is no case for AWS
    answers: { controlPlane: { error: denied } }
    responders:
      - { at: controlPlane, by: hanako, approve: true }
      - { at: controlPlane, by: taro, approve: true }
    expect: { outcome: failed, finally: [] }
  - name: an add-on gets a case when the responder gives up
    answers: { update: { error: invalid } }
    responders:
      - { at: controlPlane, by: hanako, approve: true }
      - { at: controlPlane, by: taro, approve: true }
      - { at: addons, by: hanako, approve: true }
      - { at: addons.0/update, by: taro, choose: undo, reason: it did not help }
    expect: { outcome: failed, inputs: { addons.0/updateCase/support: { key: upgrade-prod-a-1.34 } } }
  - name: so does a node group, and without a support plan the owner is told
    answers:
      cluster: { cluster: { version: "1.34", status: ACTIVE } }
      addonNames: {}
      replace: { error: invalid }
      aws.support.case: { error: denied }
    responders:
      - { at: groups.0/replace, by: hanako, approve: true }
      - { at: groups.0/replace, by: taro, approve: true }
      - { at: groups.0/replace, by: taro, choose: undo, reason: it did not help }
    expect: { outcome: failed, inputs: { groups.0/replaceCase/tell: { to: ["@owner"] } } }
  - name: the nodes of Karpenter and Fargate follow, except for those with a pinned AMI
    params: { karpenterWait: 5s }
    answers:
      cluster: { cluster: { version: "1.34", status: ACTIVE } }
      addonNames: {}
      groupNames: {}
      kubernetes.workload-health: { done: true, available: 1 }
      outdated:
        drifted: [{ name: general-1, uid: u1, node: n1 }]
        pinned: [n2]
        fargate: [{ namespace: shop, workload: Deployment/api }, { namespace: shop, workload: StatefulSet/cart }, { namespace: shop, workload: DaemonSet/edge }]
        others: [kube-system/Deployment/coredns]
    responders:
      - { at: ungrouped/karpenter, by: hanako, approve: true }
      - { at: ungrouped/karpenter, by: taro, approve: true }
      - { at: ungrouped/fargate, by: hanako, approve: true }
    expect:
      outcome: done
      message: "needs a newer AMI: 1. On Fargate, restart these yourself: kube-system/Deployment/coredns"
      inputs: { ungrouped/karpenter.0/release: { uid: u1 }, ungrouped/fargate.0/roll/deployment: { name: api } }
  - name: what Karpenter replaces by itself needs no approval
    answers:
      cluster: { cluster: { version: "1.34", status: ACTIVE } }
      addonNames: {}
      groupNames: {}
      outdated: [{ drifted: [{ name: general-1 }] }, {}]
    expect: { outcome: done, ran: [], asked: [] }
  - name: an upgrade that an approver denies is no case for AWS
    responders:
      - { at: controlPlane, by: hanako, approve: false, reason: not today }
    expect: { outcome: denied, finally: [] }
