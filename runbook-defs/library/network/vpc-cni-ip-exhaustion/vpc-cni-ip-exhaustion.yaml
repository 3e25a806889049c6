runbook: vpc-cni-ip-exhaustion
title: Free IP addresses for pods
category: network
owner: "@platform-sre"
summary: >-
  Reads the free addresses of the cluster's subnets. After approval, it deletes up to twenty network interfaces that the VPC CNI
  left unattached over an hour ago. If the add-on has no custom configuration, it also has each node keep two spare addresses
  instead of a whole interface. That setting is tracked as a temporary measure, which you end once the subnets have room. New
  subnets, a second CIDR, prefix delegation and the limits of security groups for pods are reported but need manual work.
symptoms:
  - failed to assign an IP address to container
  - subnet has no free addresses
  - InsufficientFreeAddresses
  - ENI limit
  - new pods get no IP address
target: cluster
max-duration: 3h
lock: addon/vpc-cni
premise: [cni-short]                      # checked again after approval; if false, the run ends
parameters:
  spare: { type: bool, default: true, description: Also lower the spare addresses of nodes }
limits:
  freeAddresses: { type: int, default: 16, min: 1, max: 256, description: The free addresses that a subnet must have afterwards }
triggers:
  - source: any
    when: alert.failure == "pod-addresses-low"
    target: ${alert.object.cluster}
    start: propose

preflight:
  - id: named
    assert: target.eks != ""
    message: Set the eks-name of ${target.name} in tasuki.yml.
  - { id: it, run: cni-state }
  - id: addon
    action: aws.call
    with: { service: eks, operation: DescribeAddon, params: { clusterName: "${target.eks}", addonName: vpc-cni } }
    keep:
      version: result.addon.addonVersion
      role: result.addon.serviceAccountRoleArn    # an update without it takes the role away
      plain: result.addon.configurationValues.trim() in ["", "{}"]
    on-failure: continue                  # it may have been installed manually

decide:
  - set: { trim: params.spare && steps.addon.plain.orValue(false) }
  - id: well
    when: size(steps.it.full) == 0
    finish:
      outcome: no-action
      message: >-
        No subnet is short of addresses (${steps.it.free}). If pods get none, check the log of aws-node: their node may have
        more pods than its interfaces carry, or no block of 16 may be free for a prefix. If pods with security groups lack
        vpc.amazonaws.com/pod-eni, add nodes of a type that has branch interfaces.
  - id: byHand
    when: size(steps.it.leaked) == 0 && !vars.trim
    finish:
      outcome: handed-over
      message: >-
        Free addresses: ${steps.it.free}. No interface was left behind, and ${!params.spare ? "spare=false was given" : steps.addon.hasValue()
        ? "the CNI has custom settings" : "the CNI is no add-on of EKS, or could not be read"}. Set WARM_IP_TARGET in the CNI,
        or add a CIDR from 100.64.0.0/10 to the VPC, with subnets tagged kubernetes.io/role/cni.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Free IP addresses for pods
      finding:
        object: ${target.name}
        cause: The subnets of ${target.name} are short of IP addresses.
        evidence:
          - 'Free addresses: ${steps.it.free}.'
        advice: >-
          It would delete ${counted(size(steps.it.leaked), "unused interface")}, and lower the spare addresses of nodes unless the
          CNI has custom settings. That buys time: consider adding a CIDR and subnets.

protect:
  - id: before
    action: aws.call
    with: { service: ec2, operation: DescribeNetworkInterfaces, limit: 1000,
            params: { filters: [{ name: subnet-id, values: "${steps.it.full}" }] } }
    keep: { count: size(result.networkInterfaces) }
    evidence: What used the addresses of the full subnets

act:
  - id: leaked
    when: size(steps.it.leaked) > 0
    gate: Delete ${counted(size(steps.it.leaked), "unattached network interface")} of the VPC CNI?
    foreach: { in: steps.it.leaked, as: eni, max: 20 }
    steps:
      - id: delete
        title: Delete ${eni}
        action: aws.call
        with: { service: ec2, operation: DeleteNetworkInterface, params: { networkInterfaceId: "${eni}" } }
        undo: { none: The CNI creates interfaces as it needs them. }
  - when: vars.trim
    steps:
      - id: trim
        title: Lower the spare addresses of nodes
        gate:
          ask: >-
            Have each node keep only two spare addresses? aws-node restarts everywhere, and a burst of pods starts more slowly.
            That can hinder a later recovery, so it is tracked as a temporary measure.
          on-denied: continue
        guards:                           # EKS replaces settings and role as a whole
          - cni-unchanged: { role: "${steps.addon.role.value()}" }
        action: aws.call
        with:
          service: eks
          operation: UpdateAddon
          params:
            { clusterName: "${target.eks}", addonName: vpc-cni, addonVersion: "${steps.addon.version.value()}",
              serviceAccountRoleArn: "${optional.ofNonZeroValue(steps.addon.role.value())}",
              resolveConflicts: PRESERVE, configurationValues: '{"env":{"WARM_IP_TARGET":"2","MINIMUM_IP_TARGET":"10"}}' }
        undo:
          - id: untrim
            title: Give the add-on its default settings again
            action: aws.call
            with:
              service: eks
              operation: UpdateAddon
              params:
                { clusterName: "${target.eks}", addonName: vpc-cni, addonVersion: "${steps.addon.version.value()}",
                  serviceAccountRoleArn: "${optional.ofNonZeroValue(steps.addon.role.value())}",
                  resolveConflicts: PRESERVE, configurationValues: "{}" }
      - id: track                         # stays open until the measure has ended
        when: run.mode == "execute" && state.trim == "done"
        run: cni-spare-track
        wait: false
        on-failure: continue
      - id: trimmed
        when: state.trim == "done"
        run: eks-update
        with: { update: "${steps.trim.update.id.value()}", addon: vpc-cni }

verify:
  - id: freed
    title: The subnets that were full have ${limits.freeAddresses} free addresses
    action: aws.call
    with: { service: ec2, operation: DescribeSubnets, params: { subnetIds: "${steps.it.full}" } }
    keep: { least: "min(result.subnets.map(s, s.availableIpAddressCount))" }
    until: result.least >= limits.freeAddresses
    status: 'free addresses in the fullest subnet: ${result.least}'
    within: 15m
  - id: verified
    finish:
      outcome: done
      message: Each subnet that was full has at least ${steps.freed.least} free addresses. Whether the waiting pods have started was NOT checked.
