runbook: eks-api-unreachable
title: Get the API of an EKS cluster back
category: cluster
owner: "@platform-sre"
summary: >-
  Makes changes only through AWS. If people agree, it enables the cluster's KMS key or admits the networks that you name,
  both for good, or makes a role administrator for an hour. For any other cause it opens a case with AWS Support, without
  asking. Webhooks, overload, deleted subnets and moving to another zone or cluster are left to a person.
symptoms: [kubectl times out, API server is down, locked out of the cluster]
target: cluster
max-duration: 4h                          # waits, holds and waiting for people do not count
lock: control-plane
premise:                                  # checked again after approval; if false, the run ends
  - eks-api-troubled: { networks: "${params.networks}", accessLost: "${params.rescueRole.hasValue()}" }
parameters:
  networks: { type: list, of: cidr, default: [], max: 20, description: Those that must reach the public endpoint }
  rescueRole: { type: arn, optional: true, description: A role to make administrator if nobody can sign in }
  rescueFor: { type: duration, default: 1h, min: 5s, max: 12h, description: How long that role keeps its access }
  steady: { type: duration, default: 5m, min: 5s, max: 15m, description: How long the API must be ready at the end }
triggers:
  - source: alertmanager
    when: >-
      alert.labels.alertname in ["KubeAPIDown", "KubeAPIErrorBudgetBurn", "KubeAPITerminatedRequests",
      "KubeAPIInstanceUnreachable", "KubeAggregatedAPIDown", "KubeAggregatedAPIErrors"]
    target: ${alert.labels.cluster}
    start: propose
  - { source: health, when: alert.name == "AWS_EKS_OPERATIONAL_ISSUE", target: "${alert.account}" }

preflight:
  - assert: target.eks != ""
    message: Give ${target.name} its eks-name in tasuki.yml.
  - assert: 'params.networks.all(n, int(n.split("/")[1]) >= (n.contains(":") ? 48 : 16))'
    message: A network may be /16 at the widest, or /48 in IPv6.
  - { id: around, run: preflight }
  - { id: api, run: eks-api-state, with: { networks: "${params.networks}" } }
  - { id: changes, run: recent-changes, with: { resource: "${steps.api.keyOff ? steps.api.key : target.eks}" } }

decide:
  - set: { mendable: steps.api.keyOff || size(steps.api.lockedOut) > 0 || params.rescueRole.hasValue() }
  - when: steps.api.well && !vars.mendable
    finish:
      outcome: no-action
      message: >-
        The API answers Tasuki, and EKS reports no issue. It admits the public networks [${steps.api.admitted.join(", ")}].
        If people are locked out, give "networks" or "rescueRole". Else look at webhooks, APIServices and busy clients.
  - id: findingKey
    when: run.mode == "diagnose" && steps.api.keyOff
    finish:
      outcome: done
      message: >-
        The key ${steps.api.key} is ${steps.api.keyState}, so no API server can start (/readyz: ${steps.api.readyz}).
        It would enable the key. Look at who changed it, and why: ${steps.changes.latest}.
  - assert: vars.mendable || steps.api.readyz != "denied"
    message: The API refuses Tasuki's identity. Give "rescueRole", and mend the access entries or aws-auth with it.
  - id: findingAccess
    when: run.mode == "diagnose" && vars.mendable
    finish:
      outcome: done
      message: >-
        The API admits [${steps.api.admitted.join(", ")}] (/readyz: ${steps.api.readyz}). It would add the networks
        [${steps.api.lockedOut.join(", ")}], and lend access to the role [${params.rescueRole.orValue("")}].
        Look at whether people were locked out on purpose. Last change: ${steps.changes.latest}.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      message: >-
        ${target.eks} is ${steps.api.status}; /readyz: ${steps.api.readyz}. Issues that AWS reports:
        [${(steps.api.issues + steps.around.awsIssues).join(", ")}]. It would open a support case. Look at the admitted
        networks [${steps.api.admitted.join(", ")}] (add yours with "networks"), at the security group
        ${steps.api.vpc.clusterSecurityGroupId} (network-path-restore), and at the last change: ${steps.changes.latest}.

protect:
  - id: before
    action: aws.call
    with: { service: eks, operation: DescribeCluster, params: { name: "${target.eks}" } }
    evidence: The cluster before any change

act:
  - id: key
    title: Enable the cluster's KMS key
    when: steps.api.keyOff
    gate: "Enable ${steps.api.key} for good? It is ${steps.api.keyState}; last change: ${steps.changes.latest}."
    run: kms-key-enable
    with: { key: "${steps.api.key}", keyState: "${steps.api.keyState}" }
  - when: size(steps.api.lockedOut) > 0
    steps:
      - id: admit
        title: Admit the networks beside those that are admitted
        gate: Open the public endpoint of ${target.name} to ${steps.api.lockedOut.join(", ")}? It stays so.
        guards:                           # EKS replaces the whole list
          - eks-endpoint-unchanged: { admitted: "${steps.api.admitted}", added: "${steps.api.lockedOut}",
                                      private: "${steps.api.vpc.endpointPrivateAccess}" }
        action: aws.call
        with:
          service: eks
          operation: UpdateClusterConfig
          params:
            name: ${target.eks}
            resourcesVpcConfig:
              endpointPublicAccess: true
              endpointPrivateAccess: ${steps.api.vpc.endpointPrivateAccess}
              publicAccessCidrs: ${steps.api.admitted + steps.api.lockedOut}
        undo:
          - id: present                   # an undo reads no guards
            action: aws.call
            with: { service: eks, operation: DescribeCluster, params: { name: "${target.eks}" } }
            keep: { vpc: result.cluster.resourcesVpcConfig }
          - id: untouched
            assert: >-
              steps.present.vpc.endpointPublicAccess
              && steps.present.vpc.endpointPrivateAccess == steps.api.vpc.endpointPrivateAccess
              && sort(steps.present.vpc.publicAccessCidrs) == sort(distinct(steps.api.admitted + steps.api.lockedOut))
            message: The endpoint is not as this run set it. Remove ${steps.api.lockedOut.join(", ")} by hand if admitted.
          - id: close
            title: Admit only the networks from before
            action: aws.call
            with:
              service: eks
              operation: UpdateClusterConfig
              params:
                name: ${target.eks}
                resourcesVpcConfig:
                  endpointPublicAccess: ${steps.api.vpc.endpointPublicAccess}
                  endpointPrivateAccess: ${steps.api.vpc.endpointPrivateAccess}
                  publicAccessCidrs: ${optional.ofNonZeroValue(steps.api.admitted)}
      - { id: admitted, run: eks-update, with: { update: "${steps.admit.update.id}" } }
  - id: access                            # asks, and takes the access away again
    when: params.rescueRole.hasValue()
    run: temporary-access
    with: { role: "${params.rescueRole.value()}", period: "${params.rescueFor}" }
  - when: "!vars.mendable"
    steps:
      - id: support
        title: Open a case with AWS Support
        when: "!run.drill"
        action: aws.support.case
        with: { key: "api-${target.name}", subject: "The API of ${steps.before.cluster.arn} fails",
                severity: "${target.environment == 'production' ? 'critical' : 'high'}",
                body: "At ${run.started}, /readyz: ${steps.api.readyz}. Issues: ${steps.api.issues.join(', ')}" }
        on-failure: continue              # it needs a support plan
      - finish:
          outcome: handed-over
          message: "Tasuki cannot mend this cause. Support case: ${steps.support.caseId.orValue('-')}."

verify:
  - { id: ready, action: kubernetes.health, until: result.ok, every: 10s, stable: "${params.steady}", within: 30m }
