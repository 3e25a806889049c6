block: cost-suspects
title: Find the instances behind a rise in cost
region: ${params.region}
parameters:
  usage: { type: list, of: string, description: "Usage types, such as APN1-BoxUsage:p3.8xlarge" }
  since: { type: timestamp, description: Only instances that were started later }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: started
    when: params.usage.exists(u, u.contains("Usage:"))
    action: aws.ec2.recent-instances
    with: { types: "${params.usage.filter(u, u.contains('Usage:')).map(u, u.split(':')[1])}", since: "${params.since}" }
    evidence: The running instances of the types that cost more
  - set: { recent: "steps.started.instances.orValue([])" }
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
  stoppable: 'vars.recent.filter(i, !i.spared).map(i, {"id": i.id, "text": i.text, "group": i.group, "spared": "false"})'
  spared: size(vars.recent.filter(i, i.spared))
  groups: distinct(vars.recent.map(i, i.group)).filter(g, g != "")
  threats: 'vars.severe > 0 || vars.allRead ? string(vars.severe) : "?"'
