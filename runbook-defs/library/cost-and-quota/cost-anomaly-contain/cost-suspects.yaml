block: cost-suspects
title: Find the instances behind a rise in cost
region: ${params.region}
parameters:
  usage: { type: list, of: string, description: "Usage types, such as APN1-BoxUsage:p3.8xlarge" }
  since: { type: timestamp, description: Only instances that were started later }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: running
    when: params.usage.exists(u, u.contains("Usage:"))
    action: aws.call
    with:
      service: ec2
      operation: DescribeInstances
      complete: true
      limit: 500
      params:
        filters:
          - { name: instance-state-name, values: [running] }
          - { name: instance-type, values: "${params.usage.filter(u, u.contains('Usage:')).map(u, u.split(':')[1])}" }
    evidence: The running instances of the types that cost more
    # Spared: what cannot be stopped, would be replaced, is production, is to stay, or is old. Each start resets
    # launchTime, so the age is that of the primary network interface's attachment.
    keep:
      recent: >-
        flatten(result.reservations.map(r, r.instances)).filter(i, i.launchTime >= params.since).map(i, {
        "id": i.instanceId,
        "text": ([i.instanceId, i.instanceType] + i.tags.filter(t, t.key == "Name").map(t, t.value)).join(" "),
        "group": i.tags.filter(t, t.key == "aws:autoscaling:groupName").map(t, t.value).join(""),
        "spared": string(i.instanceLifecycle != "" || i.rootDeviceType != "ebs" || i.tags.exists(t,
        t.key.matches("^(aws:(autoscaling|ec2:fleet|eks|elasticmapreduce)|kubernetes.io/|karpenter|tasuki:(keep|protected))")
        || (t.key.matches("(?i)env|stage") && t.value.matches("(?i)^(prod|prd|live)")))
        || i.networkInterfaces.exists(n, n.attachment.deviceIndex == 0 && n.attachment.attachTime < params.since))})
  - set: { recent: "steps.running.recent.orValue([])" }
  - when: size(vars.recent) > 0
    on-failure: continue                  # GuardDuty is optional
    steps:
      - id: detectors
        action: aws.call
        with: { service: guardduty, operation: ListDetectors, complete: true }
      - id: batches                       # GuardDuty takes 50 ids in one request
        when: size(steps.detectors.detectorIds.orValue([])) > 0
        foreach: { in: "chunks(vars.recent.map(i, i.id), [50])", as: ids }
        steps:
          - id: threats
            action: aws.call
            with:
              service: guardduty
              operation: ListFindings
              params:
                detectorId: ${steps.detectors.detectorIds.orValue([]).join("")}
                findingCriteria:
                  criterion:
                    resource.instanceDetails.instanceId: { equalsValue: "${ids}" }
                    service.archived: { equalsValue: ["false"] }
                    severity: { greaterThanOrEqual: 7 }
  - set:
      severe: sum([0] + steps.batches.orValue([]).map(b, size(b.steps.threats.findingIds.orValue([]))))
      allRead: steps.batches.hasValue() && steps.batches.orValue([]).all(b, !b.steps.threats.truncated.orValue(true))
outputs:
  stoppable: vars.recent.filter(i, i.spared == "false")
  spared: size(vars.recent.filter(i, i.spared == "true"))
  groups: distinct(vars.recent.map(i, i.group)).filter(g, g != "")
  threats: 'vars.severe > 0 || vars.allRead ? string(vars.severe) : "?"'
