block: temporary-access
title: Let a role administer the cluster for a while
summary: >-
  Asks, makes an access entry, and removes it when people are done, when the time is over, or when the run is undone.
  The worker refuses Tasuki's own roles and those under break-glass in tasuki.yml.
parameters:
  role: { type: string, description: The ARN of the IAM role }
  period: { type: duration, default: 1h, min: 5s, max: 12h, description: For how long at most }
steps:
  - id: existing
    action: aws.call
    with: { service: eks, operation: DescribeAccessEntry,
            params: { clusterName: "${target.eks}", principalArn: "${params.role}" } }
    on-failure: continue
  - assert: failure.existing == "not-found"    # else the end would remove what was there before
    message: ${params.role} has an access entry already, or the access entries of the cluster cannot be read.
  - id: lend
    title: Lend the role access to the cluster
    gate: Make ${params.role} administrator of ${target.name} for ${params.period}?
    lock: access/${params.role}
    on-failure: undo                      # a held run would keep the access open
    steps:
      - id: entry
        title: Make an access entry for the role
        action: aws.call
        with: { service: eks, operation: CreateAccessEntry,
                params: { clusterName: "${target.eks}", principalArn: "${params.role}" } }
        undo: { none: The entry is removed at the end in any case. }
      - id: grant
        title: Make the role administrator of the cluster
        action: aws.call
        with:
          service: eks
          operation: AssociateAccessPolicy
          params:
            clusterName: ${target.eks}
            principalArn: ${params.role}
            policyArn: arn:${params.role.split(":")[1]}:eks::aws:cluster-access-policy/AmazonEKSClusterAdminPolicy
            accessScope: { type: cluster }
        undo: { none: It goes with the entry. }
      - id: granted
        action: aws.call
        with: { service: eks, operation: ListAssociatedAccessPolicies,
                params: { clusterName: "${target.eks}", principalArn: "${params.role}" } }
        until: size(result.associatedAccessPolicies) > 0
        within: 2m
        on-timeout: undo
      - id: work
        ask:
          text: ${params.role} administers ${target.name} for ${params.period}. Answer when you are done, to end it early.
          who: ["@owner"]
          within: ${params.period}
        on-timeout: continue
    finally:
      - id: revoke
        title: Delete the role's access entry
        when: state.entry == "done"
        action: aws.call
        with: { service: eks, operation: DeleteAccessEntry,
                params: { clusterName: "${target.eks}", principalArn: "${params.role}" } }
