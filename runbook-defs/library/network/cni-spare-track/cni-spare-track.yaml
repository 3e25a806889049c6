runbook: cni-spare-track
title: Track the lowered spare addresses of the VPC CNI
category: network
owner: "@platform-sre"
summary: >-
  Started by vpc-cni-ip-exhaustion. Ends when the add-on's WARM_IP_TARGET is no longer 2. Until then it reminds the owner, since few
  spare addresses slow the start of many pods at once. It changes nothing.
target: cluster
max-duration: 365d
temporary: Each node keeps only two spare IP addresses

extends: measure-track
fill:
  reminder:
    - set:
        how: >-
          translated(fill("The nodes of {0} still keep only two spare addresses, which can hinder a recovery. Once the subnets have room, remove WARM_IP_TARGET and MINIMUM_IP_TARGET from the add-on vpc-cni.", target.eks))
  first: { wait: 1h }
  inForce:
    title: Wait until the setting is changed
    action: aws.call
    with: { service: eks, operation: DescribeAddon, params: { clusterName: "${target.eks}", addonName: vpc-cni } }
    keep:                                 # the settings are JSON or YAML
      lowered: 'result.addon.configurationValues.matches("WARM_IP_TARGET[^A-Za-z0-9]+2([^0-9]|$)")'
    until: "!result.lowered"
    status: WARM_IP_TARGET is still 2
    on-failure: hold
  read: omit                              # here "not found" does not show that the measure has ended
  ended:
    finish: { outcome: done, message: The VPC CNI no longer has the lowered setting. }
