runbook: aws-resource-diagnose
title: Look into an alert about an AWS resource
category: incident
owner: "@platform-sre"
summary: >-
  For alarms, findings and Health issues that have no runbook of their own. Lists the alarms that fire for the resource, its
  recent changes in CloudTrail, and open issues of AWS Health. It changes nothing. Finding no cause is not an all-clear.
symptoms: [a CloudWatch alarm has no runbook]
target: account
region: ${params.region}
max-duration: 15m
parameters:
  resource: { type: string, max: 255, description: "Its name or id, as the dimensions of CloudWatch give it" }
  type: { type: string, default: other, description: What it is,
          choices: [rds-cluster, rds-instance, elasticache, table, function, queue, load-balancer, search-domain, api, volume, file-system,
                    instance, group, bucket, other] }
  problem: { type: string, default: "", max: 200, description: "What the alert reports. With it, a change or an issue counts as the likely cause" }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
triggers:
  - source: any                           # the alarms of target tracking are on whenever there is little to do
    when: >-
      alert.object.kind == "aws" && alert.meaning in ["failure", "threat"] && alert.severity in ["critical", "high", "medium"]
      && alert.source != "eventbridge" && !alert.name.startsWith("TargetTracking-") && alert.labels.?category.orValue("issue") == "issue"
    otherwise: true
    target: ${alert.object.account}
    with: { resource: "${alert.object.resource}", type: "${alert.object.resourceType}", problem: "${alert.title}", region: "${alert.object.?region}" }

preflight:
  - id: alarms
    title: Which alarms fire for ${params.resource}?
    action: aws.call
    with: { service: cloudwatch, operation: DescribeAlarms, complete: true, limit: 1000, params: { stateValue: ALARM } }
    keep:
      firing: >-
        chunks(result.metricAlarms.filter(a, !a.alarmName.startsWith("TargetTracking-")
        && (a.dimensions.exists(d, d.value == params.resource) || a.metrics.exists(m, m.metricStat.metric.dimensions.exists(d, d.value == params.resource))))
        .map(a, a.alarmName + " (" + string(a.stateUpdatedTimestamp) + ")"), [5])[?0].orValue([])
    timeout: 1m
    on-failure: continue
  - id: aws
    title: Ask CloudTrail and AWS Health about it
    when: '!(params.type in ["api", "other"])'
    action: aws.diagnose
    with:
      resources: >-
        ${[{"type": params.type.startsWith("rds-") ? "rds" : params.type, "id": params.resource, "region": params.region,
        "usedBy": target.name, "error": params.problem}]}
  - { id: changes, when: 'params.type in ["api", "other"]', run: recent-changes, with: { resource: "${params.resource}" } }

decide:
  - set:
      alarms: >-
        translated(!steps.alarms.firing.hasValue() ? "The alarms could not be read."
        : size(steps.alarms.firing.orValue([])) == 0 ? fill("No alarm of this account has {0} as a dimension and fires.", params.resource)
        : fill("Alarms that fire, and since when: {0}.", steps.alarms.firing.orValue([]).join(", ")))
  - id: byName
    when: steps.changes.inWords.hasValue()
    finish:
      outcome: handed-over
      message: >-
        ${vars.alarms.en} The latest change that CloudTrail lists under the name ${params.resource}: ${steps.changes.inWords.value().en}.
        Changes under its ARN, and AWS Health, were not checked.
  - id: finding
    finish: { outcome: handed-over, finding: true, message: "${vars.alarms.en}" }
