runbook: eks-addon-recover
title: Repair an EKS add-on, or roll back its version
category: versions
owner: "@platform-sre"
summary: >-
  Reads the issues that EKS reports for an add-on. After approval, has EKS apply it again, or apply the version that you
  specify. Settings that were changed in the cluster are kept unless you set "overwrite"; an undo restores the version, but not
  those settings. Its IAM role, unschedulable pods, a webhook that rejects it, and deleting and recreating it need manual work.
symptoms: [add-on is DEGRADED, add-on update failed, ConfigurationConflict, vpc-cni or kube-proxy broke after an update]
target: cluster
max-duration: 1h
lock: addon/${params.addon}
premise:                                  # checked again after approval; if false, the run ends
  - addon-ill: { addon: "${params.addon}", version: "${params.version}" }
parameters:
  addon: { type: string, pattern: "[A-Za-z0-9][-A-Za-z0-9_]*", max: 100, description: Such as coredns or vpc-cni }
  version: { type: string, default: "", pattern: "(v[0-9]+[.][0-9]+[-+.A-Za-z0-9]*)?", description: The version to apply; empty for the current one }
  overwrite: { type: bool, default: false, description: Overwrite the settings that were changed in the cluster }
triggers:
  - source: eventbridge                   # arn:aws:eks:REGION:ACCOUNT:addon/CLUSTER/ADDON/ID
    when: alert.name in ["EKS Addon Health Degraded", "EKS Addon Update Failed"] && alert.resources.exists(r, r.contains(":addon/"))
    target: ${alert.resources.filter(r, r.contains(":addon/"))[0].split("/")[1]}
    with: { addon: '${alert.resources.filter(r, r.contains(":addon/"))[0].split("/")[2]}' }
    start: propose

preflight:
  - id: named
    assert: target.eks != ""
    message: Set the eks-name of ${target.name} in tasuki.yml.
  - id: it
    action: aws.call
    with: { service: eks, operation: DescribeAddon, params: { clusterName: "${target.eks}", addonName: "${params.addon}" } }
    keep:
      status: result.addon.status
      version: result.addon.addonVersion
      role: result.addon.serviceAccountRoleArn
      changed: result.addon.modifiedAt
      codes: result.addon.health.issues.map(i, i.code)
      issues: 'result.addon.health.issues.map(i, i.code + ": " + i.message)'
  - id: cluster
    action: aws.call
    with: { service: eks, operation: DescribeCluster, params: { name: "${target.eks}" } }
    keep: { version: result.cluster.version }
  - id: offered
    action: aws.call
    with: { service: eks, operation: DescribeAddonVersions, complete: true,
            params: { addonName: "${params.addon}", kubernetesVersion: "${steps.cluster.version}" } }
    keep: { versions: "flatten(result.addons.map(a, a.addonVersions.map(v, v.addonVersion)))" }   # the newest first

decide:
  - set:
      wanted: 'params.version != "" ? params.version : steps.it.version'
      older: steps.offered.versions[?size((steps.offered.versions.join(" ") + " ").split(steps.it.version + " ")[0].split(" "))].orValue("")
  - id: well
    when: steps.it.status in ["CREATING", "UPDATING", "DELETING"] || steps.it.status == "ACTIVE" && vars.wanted == steps.it.version
    finish:
      outcome: no-action
      message: >-
        ${params.addon} ${steps.it.version} is ${steps.it.status}. To roll it back, specify "version"; the one before
        it: ${listed(vars.older, "none is offered")}.
  - id: byHand
    when: >-
      vars.wanted == steps.it.version && steps.it.codes.exists(c, c in ["AccessDenied", "AddonPermissionFailure",
      "InsufficientNumberOfReplicas", "AdmissionRequestDenied", "AddonSubscriptionNeeded", "ClusterUnreachable"])
    finish:
      outcome: handed-over
      message: >-
        Applying ${params.addon} again would not help. ${steps.it.issues.join(" ")} For too few replicas use pod-pending-resolve or
        pod-crashloop-recover, for a refusal by a webhook admission-webhook-bypass; otherwise check its IAM role. If it began with
        the change at ${steps.it.changed}, specify "version"; the one before: ${listed(vars.older, "none")}.
  - id: fits
    assert: vars.wanted in steps.offered.versions + [steps.it.version]
    message: EKS does not offer ${params.addon} ${vars.wanted} for Kubernetes ${steps.cluster.version}.
  - id: near
    assert: params.addon != "vpc-cni" || int(steps.it.version.split(".")[1]) - int(vars.wanted.split(".")[1]) in [-1, 0, 1]
    message: vpc-cni moves by one minor version at a time, and has ${steps.it.version}.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Apply ${params.addon} ${vars.wanted}
      finding:
        object: ${params.addon}
        cause: ${params.addon} ${steps.it.version} is ${steps.it.status}.
        evidence:
          - 'Issues: ${listed(steps.it.issues, "none")}.'
        advice: >-
          It would apply ${vars.wanted}. If a conflict stays, check who needs those settings before you specify "overwrite". The
          version before this one: ${listed(vars.older, "none is offered")}.
        before: ${steps.it.version}
        after: ${vars.wanted}

protect:
  - id: before
    action: aws.call
    with: { service: eks, operation: DescribeAddon, params: { clusterName: "${target.eks}", addonName: "${params.addon}" } }
    keep: { status: result.addon.status }
    evidence: The add-on and its configuration before any change

act:
  - id: apply
    title: Apply ${params.addon} ${vars.wanted}
    gate: >-
      Apply ${params.addon} ${vars.wanted}? It has ${steps.it.version}, and its pods may be replaced on all nodes. With
      OVERWRITE, what was changed manually in the cluster is lost permanently.
    guards:
      - addon-same-role: { addon: "${params.addon}", role: "${steps.it.role}" }
    action: aws.call
    with:
      service: eks
      operation: UpdateAddon
      params:
        clusterName: ${target.eks}
        addonName: ${params.addon}
        addonVersion: ${vars.wanted}
        resolveConflicts: '${params.overwrite ? "OVERWRITE" : "PRESERVE"}'
        serviceAccountRoleArn: ${optional.ofNonZeroValue(steps.it.role)}    # otherwise EKS takes the role away
    undo:
      - id: back
        title: Restore the previous version of the add-on
        when: vars.wanted != steps.it.version
        action: aws.eks.update-addon
        with: { cluster: "${target.eks}", addon: "${params.addon}", from: "${vars.wanted}", version: "${steps.it.version}" }

verify:
  - { id: applied, run: eks-update, with: { update: "${steps.apply.update.id}", addon: "${params.addon}" } }
  - id: active
    title: The add-on is ACTIVE, and has no issue
    action: aws.call
    with: { service: eks, operation: DescribeAddon, params: { clusterName: "${target.eks}", addonName: "${params.addon}" } }
    keep:
      healthy: result.addon.status == "ACTIVE" && size(result.addon.health.issues) == 0
      status: result.addon.status
      role: result.addon.serviceAccountRoleArn
      issues: result.addon.health.issues.map(i, i.message)
    until: result.healthy
    status: 'the add-on is ${result.status}; issues: ${listed(result.issues, "none")}'
    within: 15m
  - id: otherRole
    when: steps.active.role != steps.it.role
    finish:
      outcome: handed-over
      message: >-
        ${params.addon} is ACTIVE, but its IAM role is now ${listed(steps.active.role, "that of the nodes")} instead of
        ${listed(steps.it.role, "that of the nodes")}. Check who changed it, and set it back with aws eks update-addon.
  - id: unverified
    when: run.mode == "execute"
    finish:
      outcome: done
      verified: false
      message: ${params.addon} is ACTIVE, and EKS reports no issue. Whether the workloads that depend on it have recovered was NOT checked.
