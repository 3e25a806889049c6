runbook: k8s-audit-falco-restore
title: Restore the audit log of a cluster and Falco
category: audit-trail
owner: "@platform-sre"
summary: >-
  After approval, turns the EKS control plane logs back on and waits for an audit event in CloudWatch Logs. It also
  restarts Falco if any of its pods fail. Neither is undone. Events while they were off were not recorded. Finding the
  cause, checking Falco's rules and outputs, testing that its alerts arrive, and the GuardDuty agent (eks-addon-recover)
  need manual work. CloudTrail Lake is closed to new customers, so it reads CloudTrail's event history.
symptoms: [Kubernetes audit log stopped, control plane logging was disabled, Falco is down, no runtime alerts arrive]
target: cluster
max-duration: 90m
lock: control-plane
premise:                                  # checked again after approval; if false, the run ends
  - k8s-audit-broken: { logs: "${params.logs}", namespace: "${params.namespace}", falco: "${params.falco}" }
parameters:
  logs: { type: list, of: string, default: [audit, authenticator], min: 1, max: 5,
          description: "The log types that must be on: any of api, audit, authenticator, controllerManager and scheduler" }
  namespace: { type: name, default: falco, description: Namespace of Falco }
  falco: { type: name, default: falco, description: Its DaemonSet }
triggers:
  - source: eventbridge
    when: >-
      alert.labels.eventName == "UpdateClusterConfig" && !has(alert.detail.errorCode)
      && alert.detail.requestParameters.logging.clusterLogging.exists(l, l.enabled == false && "audit" in l.types)
    target: ${alert.detail.requestParameters.name}
    start: propose
  - source: any
    when: alert.failure in ["rollout-stuck", "daemonset-not-scheduled"] && alert.object.workload == "DaemonSet/falco"
    target: ${alert.object.cluster}
    with: { namespace: "${alert.object.namespace}" }
    start: propose
  - { source: alertmanager, when: alert.name == "TargetDown" && alert.labels.job.startsWith("falco"),
      target: "${alert.object.cluster}", start: propose }

preflight:
  - id: named
    assert: target.eks != ""
    message: Set the eks-name of ${target.name} in tasuki.yml.
  - { id: it, run: k8s-audit-state, with: { logs: "${params.logs}", namespace: "${params.namespace}", falco: "${params.falco}" } }
  - { id: changes, run: recent-changes, with: { resource: "${target.eks}", window: 7d } }

decide:
  - id: well
    when: "!steps.it.broken"
    finish:
      outcome: no-action
      message: >-
        The logs are on, and Falco runs on ${counted(steps.it.ready, "node")}. If the cluster has more, check the node selector and the
        tolerations of ${params.namespace}/${params.falco}. If no alerts arrive, check falcosidekick.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Restore the auditing of ${target.name}
      finding:
        object: ${target.name}
        cause: The auditing of ${target.name} has a gap.
        evidence:
          - 'Logs that are off: ${listed(steps.it.off, "none")}.'
          - >-
            ${steps.it.wanted == 0 ? "Falco has no pods here" : "Ready pods of Falco: " + string(steps.it.ready) + " of " +
            string(steps.it.wanted)}.
        advice: >-
          It would switch those logs on, and restart Falco if pods fail. Check who did this; if nobody on your team did, use
          compromised-identity-contain. Changes of the cluster: ${listed(steps.changes.changes, steps.changes.inWords.en)}.

protect:
  - id: before
    action: aws.call
    with: { service: eks, operation: DescribeCluster, params: { name: "${target.eks}" } }
    keep: { status: result.cluster.status }
    evidence: The logging of the cluster before any change

act:
  - when: size(steps.it.off) > 0
    steps:
      - id: enable
        title: Switch the logs on
        gate: Switch the logs ${steps.it.off.join(", ")} of ${target.name} on? CloudWatch Logs charges for them.
        action: aws.call
        with: { service: eks, operation: UpdateClusterConfig,
                params: { name: "${target.eks}", logging: { clusterLogging: [{ enabled: true, types: "${steps.it.off}" }] } } }
        undo: { none: Tasuki never switches logging off. }
      - { id: enabled, run: eks-update, with: { update: "${steps.enable.update.id}" } }
      - id: arrives
        title: An audit event arrives
        when: '"audit" in steps.it.off'
        action: aws.call
        with:
          service: logs
          operation: FilterLogEvents
          limit: 1
          params: { logGroupName: "/aws/eks/${target.eks}/cluster", logStreamNamePrefix: kube-apiserver-audit,
                    startTime: "${int(run.started) * 1000}" }
        keep: { count: size(result.events) }
        until: result.count > 0
        status: '${result.count > 0 ? "an audit event has arrived" : "no audit event has arrived since the run began"}'
        within: 20m
  - when: steps.it.ready < steps.it.wanted
    steps:
      - id: restart
        title: Restart Falco
        gate: Only ${steps.it.ready} of ${counted(steps.it.wanted, "pod")} of Falco are Ready. Replace the others? The Ready ones stay.
        action: kubernetes.restart
        with: { kind: DaemonSet, namespace: "${params.namespace}", name: "${params.falco}", all: false }
        undo: { none: A restart cannot be undone. }
      - id: watching
        title: Falco runs on all its nodes
        action: kubernetes.get
        with: { kind: DaemonSet, namespace: "${params.namespace}", name: "${params.falco}" }
        until: result.ready
        status: ${result.readyReplicas} of ${result.replicas} pods are Ready
        within: 30m
  - id: mended
    finish:
      outcome: done
      message: >-
        The logs are on, and no pod of Falco fails. Whether Falco's alerts arrive was NOT tested. Tell the CSIRT of the gap, which ends now.
        These cluster changes may show when it began: ${listed(steps.changes.changes, steps.changes.inWords.en)}.
