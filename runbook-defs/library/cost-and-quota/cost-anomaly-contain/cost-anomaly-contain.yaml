runbook: cost-anomaly-contain
title: Stop the instances behind a sudden rise in cost
category: cost-and-quota
owner: "@platform-sre"
summary: >-
  Reports which costs have risen, and searches one region for instances of those types that were started since the day
  before the anomaly. With an approval for each, it first caps a group that you specify, which terminates any instances
  added since the approval request, and then tags and stops the instances. The tags, stops and cap stay; it checks again
  after three days. It skips nodes, group members, Spot instances, old instances that were only restarted, and anything
  tagged as production or tasuki:keep. It refuses to stop more than ${limits.maxInstances}. With "planned" it only tells Cost Explorer that
  the cost is expected. If GuardDuty has a severe finding on a new instance, it changes nothing. Databases, deletions,
  other services, budgets and commitments need manual work.
symptoms: [AWS bill jumps, forgotten test instances, Auto Scaling runs away]
target: account
premise:                                  # checked again after approval; if false, the run ends
  - cost-unexplained: { anomaly: "${params.anomaly}", payer: "${params.payer.orValue(target.name)}" }
parameters:
  anomaly: { type: string, default: "", max: 100, description: Its id; empty for the largest of two weeks }
  payer: { type: account, optional: true, description: The account with the cost monitor if that is another }
  only: { type: list, of: string, optional: true, max: 20, description: Stop only these of the instances found }
  group: { type: string, optional: true, max: 255, description: An Auto Scaling group to cap at its present size }
  planned: { type: bool, default: false, description: The cost is expected; stop nothing }
  recheck: { type: duration, default: 3d, min: 5s, max: 7d, description: When to check the cost again }
limits:
  maxInstances: { type: int, default: 20, min: 1, max: 100, description: The most instances that one run stops }
triggers:                                 # "start: propose" diagnoses, and a responder may then execute; no "start" only diagnoses
  - source: eventbridge
    when: alert.name == "Anomaly Detected" && alert.labels.source == "aws.ce"
    target: ${alert.account}
    with: { anomaly: "${alert.detail.anomalyId}" }
    start: propose
  - { source: cloudwatch, when: alert.labels.metric == "EstimatedCharges", target: "${alert.account}" }
  - { source: sns, when: 'alert.name.startsWith("AWS Budgets:")', target: "${alert.account}" }

preflight:
  - { id: cost, run: cost-anomaly,
      with: { anomaly: "${params.anomaly}", payer: "${params.payer.orValue(target.name)}" } }
  - when: size(steps.cost.found) == 0
    finish: { outcome: no-action, message: Cost Explorer has no such open anomaly. Check the daily cost by service. }
  - set: { anomaly: "steps.cost.found[0]" }
  - set:
      dollars: int(vars.anomaly.impact.totalImpact)
      day: vars.anomaly.anomalyStartDate.substring(0, 10)
      causes: vars.anomaly.rootCauses.map(c, [c.linkedAccount, c.region, c.service, c.usageType].join(" ").trim()).join("; ")
      here: vars.anomaly.rootCauses.filter(c, c.linkedAccount in ["", target.id] && c.usageType.contains("Usage:"))
  - set: { region: 'vars.here.map(c, c.region)[?0].orValue("")' }
  - id: suspects
    run: cost-suspects
    with:
      usage: ${vars.here.filter(c, c.region == vars.region).map(c, c.usageType)}
      since: ${timestamp(vars.day + "T00:00:00Z") - duration("24h")}
      region: ${vars.region}

decide:                                   # a false assert undoes and ends the run; a false guard or a late "within" holds the run
  - set: { chosen: "steps.suspects.stoppable.filter(i, i.id in params.only.orValue([i.id]))" }
  - set: { ids: "vars.chosen.map(i, i.id)", names: 'vars.chosen.map(i, i.text).join(", ")' }
  - assert: steps.suspects.threats in ["0", "?"]
    message: >-
      ${vars.dollars} USD too much, and GuardDuty has ${counted(steps.suspects.threats, "severe finding")} on the new instances.
      Stopping would destroy evidence. Isolate them, and run compromised-identity-contain for the identity that started them.
  - when: size(vars.ids) == 0 && !params.group.hasValue() && !params.planned
    finish:
      outcome: handed-over
      message: >-
        ${vars.dollars} USD more than expected since ${vars.day}: ${vars.causes}. No instance can be stopped here
        (spared: ${steps.suspects.spared}). Groups that "group" could cap: ${listed(steps.suspects.groups, "none")}. If
        the cause is in another account, start there with "payer". If the cost is expected, start with planned=true.
  - id: finding
    when: run.mode == "diagnose" && !params.planned
    finish:
      outcome: done
      fix: Stop what causes the rise in cost
      finding:
        object: ${target.name}
        cause: '${vars.dollars} USD more than expected since ${vars.day}: ${vars.causes}.'
        advice: >-
          It would ${params.group.optMap(g, "cap the group " + g + ", ").orValue("")}stop ${listed(vars.names, "no instance")},
          and leave ${counted(steps.suspects.spared, "other new instance")} running. GuardDuty ${steps.suspects.threats == "0" ?
          "has no severe finding on them" : "is off or unreadable, so an attack is not ruled out"}. Check who started them, and
          ask whether they are needed.
  - assert: size(vars.ids) <= limits.maxInstances || params.planned
    message: ${size(vars.ids)} instances were found, and a run stops ${limits.maxInstances} at most. Choose some with "only".

act:
  - id: meant                             # needs approval, and ends the run
    when: params.planned
    run: cost-call-planned
    with: { anomaly: "${vars.anomaly.anomalyId}", payer: "${params.payer.orValue(target.name)}", dollars: "${vars.dollars}", day: "${vars.day}" }
  - id: cap                               # needs approval
    when: params.group.hasValue()
    run: group-cap
    with: { group: "${params.group.value()}", region: "${vars.region}" }
  - id: contain
    title: Tag and stop the instances
    when: size(vars.ids) > 0
    gate: >-
      Stop ${counted(size(vars.ids), "instance")}, for ${vars.dollars} USD too much since ${vars.day}? EBS volumes stay; memory,
      local disks and addresses that are not elastic are lost.
      GuardDuty ${steps.suspects.threats == "0" ? "has no severe finding on them"
      : "is off or unreadable. If this is an attack, stopping destroys evidence"}. ${vars.names}
    lock: cost
    steps:
      - id: tag
        title: Tag the instances with this run
        action: aws.call
        with: { service: ec2, operation: CreateTags, region: "${vars.region}",
                params: { resources: "${vars.ids}", tags: [ { key: "tasuki:stopped-by", value: "${run.id}" } ] } }
        undo:
          - id: untag
            title: Remove the tag of this run
            action: aws.call
            with: { service: ec2, operation: DeleteTags, region: "${vars.region}",
                    params: { resources: "${vars.ids}", tags: [ { key: "tasuki:stopped-by" } ] } }
      - id: stop                          # undo: started again, when a responder orders it
        title: Stop the instances
        action: aws.call
        with: { service: ec2, operation: StopInstances, region: "${vars.region}",
                params: { instanceIds: "${vars.ids}" } }
      - id: track                         # stays open until the measure has ended
        when: run.mode == "execute"
        run: instance-stop-track
        wait: false
        with: { instances: "${vars.ids}", region: "${vars.region}" }
        on-failure: continue
      - id: stopped
        action: aws.call
        with: { service: ec2, operation: DescribeInstances, region: "${vars.region}", waiter: InstanceStopped,
                params: { instanceIds: "${vars.ids}" } }
        keep: { requests: result.requestIds }
        timeout: 15m

verify:
  - set: { today: "string(now).substring(0, 10)" }
  - wait: ${params.recheck}
  - id: later
    run: cost-anomaly
    with: { anomaly: "${vars.anomaly.anomalyId}", payer: "${params.payer.orValue(target.name)}" }
  - when: steps.later.found.exists(a, a.anomalyEndDate == "" || a.anomalyEndDate.substring(0, 10) > vars.today)
    finish:
      outcome: handed-over
      message: The cost is NOT contained. The anomaly went on after ${vars.today}. Check ${vars.causes}.
  - finish:
      outcome: done
      message: >-
        No anomaly is reported after ${vars.today}; Cost Explorer lags by up to a day. Stopped: ${listed(vars.names, "no instance")}. Their
        volumes still cost. If nobody misses the instances (tag tasuki:stopped-by), take snapshots and terminate them.
