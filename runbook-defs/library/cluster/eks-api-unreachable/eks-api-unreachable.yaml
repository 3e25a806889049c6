runbook: eks-api-unreachable
title: Restore access to the API of an EKS cluster
category: cluster
owner: "@platform-sre"
summary: >-
  Makes changes only through AWS. After approval, it enables the cluster's KMS key or allows the networks that you specify
  (both permanently), makes a role administrator for an hour, or shifts workload traffic away from a zone that you
  specify. For any other cause it opens an AWS Support case, without approval. Overload and deleted subnets need manual
  work. See also admission-webhook-bypass, network-path-restore and multi-cluster-traffic-failover.
symptoms: [kubectl times out, API server is down, locked out of the cluster]
target: cluster
temporary: '${params.rescueRole.hasValue() ? "Administrator access for a rescue role" : ""}'
max-duration: 4h                          # waits, holds and waiting for responders do not count
lock: control-plane
premise:                                  # checked again after approval; if false, the run ends
  - eks-api-troubled: { networks: "${params.networks}", accessLost: "${params.rescueRole.hasValue() || params.awayFrom.hasValue()}" }
parameters:
  networks: { type: list, of: cidr, default: [], max: 20, description: The networks that must reach the public endpoint }
  rescueRole: { type: arn, optional: true, description: A role to make administrator if nobody can sign in }
  rescueFor: { type: duration, default: 1h, min: 5s, max: 12h, description: How long that role keeps its access }
  awayFrom: { type: string, optional: true, pattern: "[-a-z0-9]+-az[0-9]+", description: "The id of an impaired zone, such as apne1-az1" }
  shiftHours: { type: int, default: 2, min: 1, max: 12, description: How long traffic stays out of that zone }
  steady: { type: duration, default: 5m, min: 5s, max: 15m, description: How long the API must be ready at the end }
triggers:
  - source: any
    when: alert.failure in ["api-errors", "api-unreachable"]
    target: ${alert.object.cluster}
    start: propose
  - source: alertmanager                  # a probe from outside
    when: alert.name == "BlackboxProbeFailed" && alert.labels.instance.matches("[.]eks[.]amazonaws[.]com(:443)?/(readyz|livez)")
    target: ${alert.object.cluster}
    start: propose
  - { source: health, when: alert.name == "AWS_EKS_OPERATIONAL_ISSUE", target: "${alert.clusters}" }
  - source: any                           # no kubelet of the whole cluster answers: that is no fault of one node
    when: alert.failure == "kubelet-down" && alert.object.kind == "cluster"
    target: ${alert.object.cluster}

preflight:
  - assert: target.eks != ""
    message: Set the eks-name of ${target.name} in tasuki.yml.
  - assert: 'params.networks.all(n, int(n.split("/")[1]) >= (n.contains(":") ? 48 : 16))'
    message: A network may be /16 at the widest, or /48 in IPv6.
  - { id: around, run: preflight }
  - { id: api, run: eks-api-state, with: { networks: "${params.networks}" } }
  - { id: changes, run: recent-changes, with: { resource: "${steps.api.keyOff ? steps.api.key : target.eks}" } }

decide:
  - set: { access: size(steps.api.lockedOut) > 0 || params.rescueRole.hasValue() }
  - set: { fixable: steps.api.keyOff || vars.access || params.awayFrom.hasValue() }
  - when: steps.api.well && !vars.fixable
    finish:
      outcome: no-action
      message: >-
        The API answers Tasuki, and EKS reports no issue. It admits ${listed(steps.api.admitted, "no public network")}.
        If users are locked out, specify "networks" or "rescueRole". Otherwise check webhooks, APIServices and busy
        clients, and after KubeletDown, whether Prometheus reaches the nodes.
  - id: findingKey
    when: run.mode == "diagnose" && steps.api.keyOff
    finish:
      outcome: done
      fix: Enable the key of ${target.eks}
      finding:
        object: ${target.eks}
        cause: >-
          The key ${steps.api.key} is ${steps.api.keyState == "Disabled" ? "disabled" : "scheduled for deletion"}, so no API
          server can start.
        evidence:
          - At present the API ${steps.api.inWords.en}.
        advice: 'It would enable the key. Check who changed it, and why. Last change: ${steps.changes.inWords.en}.'
  - assert: vars.fixable || steps.api.readyz != "denied"
    message: The API refuses Tasuki's identity. Specify "rescueRole", and fix the access entries or aws-auth with it.
  - id: findingAccess
    when: run.mode == "diagnose" && vars.access
    finish:
      outcome: done
      fix: Restore access to the API of ${target.eks}
      finding:
        object: ${target.eks}
        cause: The API ${steps.api.inWords.en}, and admits ${listed(steps.api.admitted, "no public network")}.
        advice: >-
          It would ${size(steps.api.lockedOut) > 0 ? "add the networks " + steps.api.lockedOut.join(", ") : "add no network"}${
          params.rescueRole.optMap(role, ", and lend access to " + role).orValue("")}. Check whether users were locked out on
          purpose. Last change: ${steps.changes.inWords.en}.
  - id: finding
    when: run.mode == "diagnose" && !vars.fixable
    finish:
      outcome: done
      fix: Open a support case for ${target.eks}
      message: >-
        The API of ${target.eks} ${steps.api.inWords.en}; EKS calls the cluster ${steps.api.status.lowerAscii()}. Issues that AWS reports:
        ${listed(steps.api.issues + steps.around.awsIssues, "none known")}. It would open a support case. Check the admitted networks
        (${listed(steps.api.admitted, "none is public")}; add yours with "networks"), the security group
        ${steps.api.vpc.clusterSecurityGroupId} (network-path-restore), and the last change: ${steps.changes.inWords.en}.

protect:
  - id: before
    action: aws.call
    with: { service: eks, operation: DescribeCluster, params: { name: "${target.eks}" } }
    evidence: The cluster before any change

act:
  - id: key
    title: Enable the cluster's KMS key
    when: steps.api.keyOff
    gate: >-
      Enable ${steps.api.key} permanently? It is ${steps.api.keyState == "Disabled" ? "disabled" : "scheduled for
      deletion"}. Last change: ${steps.changes.inWords.en}.
    run: kms-key-enable
    with: { key: "${steps.api.key}", keyState: "${steps.api.keyState}" }
  - id: endpoint                          # needs approval
    when: size(steps.api.lockedOut) > 0
    run: eks-endpoint-admit
    with: { added: "${steps.api.lockedOut}", admitted: "${steps.api.admitted}",
            public: "${steps.api.vpc.endpointPublicAccess}", private: "${steps.api.vpc.endpointPrivateAccess}" }
  - id: zone                              # needs approval
    when: params.awayFrom.hasValue()
    run: zonal-shift
    with: { resource: "${steps.api.arn}", zone: "${params.awayFrom.value()}", hours: "${params.shiftHours}" }
  - id: access                            # needs approval, and removes the access again
    when: params.rescueRole.hasValue()
    run: temporary-access
    with: { role: "${params.rescueRole.value()}", period: "${params.rescueFor}" }
  - when: "!vars.fixable"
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
          message: >-
            Tasuki cannot fix this cause. Support case: ${steps.support.caseId.orValue("none was opened, so open one")}. Running pods
            are not affected. Check the cluster's security group and subnets. If users are affected, use
            multi-cluster-traffic-failover.

verify:
  - id: ready
    action: kubernetes.health
    until: result.ok
    status: '${result.reachable ? "failing checks of the API: " + listed(result.failed, "none") : "the API does not answer"}'
    every: 10s
    stable: ${params.steady}
    within: 30m
  - id: verified
    finish:
      outcome: done
      message: The API has answered Tasuki for ${params.steady}. Access from other networks and by other users was NOT tested.
