runbook: eks-upgrade
title: Upgrade an EKS cluster by one minor version
category: versions
owner: "@platform-sre"
summary: >-
  Checks for obstacles, has Velero take a backup unless you specify your own, and then updates the control plane, the add-ons that
  need it, and the managed node groups one by one. It asks for approval before each part, never forces a drain, and undoes nothing.
  Start it again with the same version to continue. Unless you name "nodegroups", it then replaces up to 30 old nodes of Karpenter,
  and restarts up to 30 workloads on Fargate. You must replace nodes with a pinned AMI or your own images, and Jobs and protected
  workloads on Fargate. If the update of the control plane fails, the run ends and opens a Support case; a failed add-on or node
  group holds the run, and gets a case if you close it. To roll back, see eks-upgrade-rollback. It checks the health of Deployments,
  but not of StatefulSets and DaemonSets.
symptoms: [Kubernetes version is near its end of support, nodes are older than the control plane, upgrade is due]
target: cluster
max-duration: 24h                         # waits, holds and waiting for responders do not count
lock: [ control-plane, { everywhere: eks-upgrade } ]    # one cluster at a time
premise:                                  # checked again after approval; if false, the run ends
  - eks-behind: { version: "${params.version.orValue('')}" }
parameters:
  version: { type: string, optional: true, pattern: "1[.][0-9]{2}",
             description: "The version to upgrade to. Without it, a diagnosis checks the next minor version" }
  backup: { type: string, default: "", max: 200, description: The name of the backup that you made; approvers see it }
  velero: { type: name, optional: true, description: "Or the namespace of Velero, to have it take a backup" }
  nodegroups: { type: list, of: string, optional: true, description: "Only these, in this order; by default all" }
  soak: { type: duration, default: 1h, min: 5s, max: 4h, description: How long workloads must be healthy before the nodes are updated }
  karpenterWait: { type: duration, default: 30m, min: 5s, max: 4h, description: How long Karpenter gets to replace its nodes by itself }
  supportCase: { type: bool, default: true, description: Open a case with AWS Support if an update fails }
triggers:                                 # they only diagnose
  - source: any
    when: alert.failure == "version-mismatch"
    target: ${alert.object.cluster}
  - { source: health, when: alert.name == "AWS_EKS_PLANNED_LIFECYCLE_EVENT", target: "${alert.labels.entity}" }

preflight:
  - assert: target.eks != ""
    message: Set the eks-name of ${target.name} in tasuki.yml.
  - id: cluster
    action: aws.call
    with: { service: eks, operation: DescribeCluster, params: { name: "${target.eks}" } }
    evidence: The cluster before the upgrade
    keep:
      version: result.cluster.version
      next: '"1." + string(int(result.cluster.version.split(".")[1]) + 1)'
      subnets: result.cluster.resourcesVpcConfig.subnetIds
      issues: result.cluster.health.issues.map(i, i.code) + [result.cluster.status].filter(s, s != "ACTIVE").map(s, target.eks + " " + s)
  - set: { version: params.version.orValue(steps.cluster.next) }
  - assert: vars.version in [steps.cluster.version, steps.cluster.next]
    message: ${target.name} has ${steps.cluster.version}, so the next is ${steps.cluster.next} and not ${vars.version}.
  - { id: audit, run: eks-upgrade-audit, with: { version: "${vars.version}", subnets: "${steps.cluster.subnets}" } }
  - id: before
    title: Deployments that are down already
    action: kubernetes.list
    with: { kind: Deployment, limit: 5000 }
    keep:                                 # an earlier start may have broken them, so each gate names them
      down: result.items.filter(d, d.readyReplicas * 2 < d.replicas).map(d, d.uid)
      names: result.items.filter(d, d.readyReplicas * 2 < d.replicas).map(d, d.namespace + "/" + d.name)

decide:
  - id: named
    assert: params.nodegroups.orValue([]).all(g, g in steps.audit.allGroups)
    message: '"nodegroups" may name only these managed node groups: ${steps.audit.allGroups.join(", ")}.'
  - set:
      groups: distinct(params.nodegroups.orValue(steps.audit.groups)).filter(g, g in steps.audit.groups)
      addons: steps.audit.addons.map(a, a.name + " " + a.to).join(", ")
      down: >-
        chunks(steps.before.names, [10])[?0].orValue([]).join(", ")
        + (size(steps.before.names) > 10 ? " +" + string(size(steps.before.names) - 10) : "")
      support: params.supportCase && !run.drill
      reported: steps.cluster.issues + steps.audit.insightErrors
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      message: >-
        ${target.name} has ${steps.cluster.version}. Obstacles to ${vars.version}: ${listed(vars.reported + steps.audit.obstaclesInWords.en,
        "none")}. Without any it would update the control plane, the add-ons (${listed(vars.addons, "none needs it")}) and the node groups
        (${listed(vars.groups, "none needs it")}). Warnings of EKS: ${listed(steps.audit.warnings, "none")}. Groups that EKS has no image
        for: ${listed(steps.audit.groupsByHand, "none")}. Check the controllers that you installed yourself. Deployments that are down:
        ${listed(vars.down, "none")}.
  - assert: params.version.hasValue() && (params.backup != "" || params.velero.hasValue())    # so that a second start is no second upgrade
    message: To upgrade, specify "version", and name the "backup" that you made or the namespace of "velero".
  - assert: size(vars.reported + steps.audit.obstacles) == 0
    message: 'Remove these obstacles first: ${(vars.reported + steps.audit.obstaclesInWords.en).join(", ")}.'

act:
  - guards: [nodes-mostly-ready, no-production-fire]    # read again before each update
    steps:
      - { id: fresh, when: "params.velero.hasValue() && steps.cluster.version != vars.version", run: velero-backup,    # needs approval
          with: { namespace: "${params.velero.value()}" } }
      - id: controlPlane
        title: Update the control plane to ${vars.version}
        when: steps.cluster.version != vars.version
        gate: >-
          Upgrade ${target.name} from ${steps.cluster.version} to ${vars.version}? Backup: ${steps.fresh.name.orValue(params.backup)}.
          Warnings of EKS: ${listed(steps.audit.warnings, "none")}.
          Not checked: StatefulSets, DaemonSets, and the Deployments that were down before this run (${listed(vars.down, "none")}).
        action: aws.eks.update-cluster
        with: { cluster: "${target.eks}", version: "${vars.version}" }
        undo: { none: "A rollback is a separate run: within seven days, nodes first, and if the checks of EKS pass." }
        on-failure: undo                  # ends the run, so that the case does not wait for a responder
        finally:
          - id: controlPlaneCase
            when: vars.support && state.controlPlane == "failed" && failure.controlPlane != "denied"
            run: upgrade-case-open
            with: { part: "UpdateClusterVersion", version: "${vars.version}" }
      - id: addons
        title: Update the add-ons
        when: size(steps.audit.addons) > 0
        gate: >-
          Update ${vars.addons}? Settings that were changed in the cluster are kept.
          Not checked: StatefulSets, DaemonSets, and the Deployments that were down before this run (${listed(vars.down, "none")}).
        foreach: { in: steps.audit.addons, as: addon }
        steps:
          - id: update
            title: Update ${addon.name} to ${addon.to}
            action: aws.eks.update-addon
            with: { cluster: "${target.eks}", addon: "${addon.name}", from: "${addon.from}", version: "${addon.to}" }
            undo: { none: The old version does not fit the new control plane. }
            finally:
              - id: updateCase
                when: vars.support && failure.update == "invalid"
                run: upgrade-case-open
                with: { part: "UpdateAddon ${addon.name}", version: "${vars.version}" }
      - id: soak                          # while the nodes are old, a rollback is still simple
        title: No additional Deployment loses more than half of its pods
        action: kubernetes.list
        with: { kind: Deployment, limit: 5000 }
        keep:
          down: result.items.filter(d, d.readyReplicas * 2 < d.replicas && !(d.uid in steps.before.down)).map(d, d.name)
        until: size(result.down) == 0
        status: 'Deployments that have lost more than half of their pods: ${listed(result.down, "none")}'
        every: ${min([params.soak, duration("2m")])}
        stable: ${params.soak}
        within: ${params.soak + duration("30m")}
      - id: groups
        foreach: { in: vars.groups, as: group }
        steps:
          - id: replace
            title: Replace the nodes of ${group}
            gate: >-
              Drain and replace all nodes of ${group} with ${vars.version}?
              Not checked: StatefulSets, DaemonSets, and the Deployments that were down before this run (${listed(vars.down, "none")}).
            action: aws.eks.update-nodegroup
            with: { cluster: "${target.eks}", nodegroup: "${group}", version: "${vars.version}" }
            undo: { none: The old nodes are gone. }
            finally:
              - id: replaceCase
                when: vars.support && failure.replace == "invalid"
                run: upgrade-case-open
                with: { part: "UpdateNodegroupVersion ${group}", version: "${vars.version}" }
          - id: recovered
            title: The deployments run on the new nodes
            action: kubernetes.list
            with: { kind: Deployment, limit: 5000 }
            keep: { down: "result.items.filter(d, d.readyReplicas * 2 < d.replicas && !(d.uid in steps.before.down)).map(d, d.name)" }
            until: size(result.down) == 0
            status: 'Deployments that have lost more than half of their pods: ${listed(result.down, "none")}'
            within: 20m
      - id: ungrouped
        when: "!params.nodegroups.hasValue()"
        run: ungrouped-nodes-upgrade
        with: { version: "${vars.version}", patience: "${params.karpenterWait}", down: "${steps.before.down}" }

verify:
  - set: { byHand: 'steps.ungrouped.left.orValue(translated(""))' }
  - id: left
    title: Nodes that still have another version
    action: kubernetes.list
    with: { kind: Node, limit: 5000 }
    keep: { count: 'size(result.items.filter(n, "1." + string(n.kubeletMinor) != vars.version))' }
  - finish:
      outcome: done
      message: >-
        ${target.name} has ${vars.version}. Nodes that are left for you to replace: ${steps.left.count}. ${vars.byHand.en}
        Not checked: StatefulSets, DaemonSets, and the Deployments that were down before this run (${listed(vars.down, "none")}).
        EKS can roll the control plane back one version within seven days of its update, if the cluster is ACTIVE, nodes
        and add-ons fit the old version again, and the rollback insights pass. The old version must still be supported;
        in extended support it needs the upgrade policy EXTENDED.
