runbook: quota-raise
title: Ask AWS for a higher quota
category: cost-and-quota
owner: "@platform-sre"
summary: >-
  Finds the quota and reports how much of it is used. After approval, it requests an increase from AWS, to at most
  ${limits.maxFactor} times the current value. A request cannot be withdrawn. If one is already open, it tracks that request. It waits up to
  a week for AWS. You must free up resources and reply in the support case yourself.
symptoms:
  - service quota is nearly used up
  - LimitExceeded or VcpuLimitExceeded
  - account limit must be increased
  - new instances cannot be launched because of the vCPU limit
  - maximum number of addresses or other resources is reached
target: account
region: ${params.region}
premise:                                  # checked again after approval; if false, the run ends
  - alarm-fires: { alarm: "${params.alarm}" }
parameters:
  service: { type: string, default: ec2, pattern: "[-a-z0-9]{1,63}", description: The service's code in Service Quotas }
  quota: { type: string, default: "", max: 200, description: "Its code such as L-1216C47A, or a part of its name" }
  usage: { type: string, default: "", max: 200,
           description: "Or the Resource and Class of its metric, such as vCPU Standard/OnDemand" }
  desired: { type: int, optional: true, min: 1, description: The new value; by default 50 % more }
  alarm: { type: string, default: "", max: 255, description: The CloudWatch alarm that shows the problem }
  region: { type: string, default: "", max: 30, description: Empty for the target's; us-east-1 for a global quota }
limits:
  maxFactor: { type: int, default: 3, min: 2, max: 10, description: How many times the current quota a request may ask for }
triggers:
  - source: cloudwatch
    when: alert.labels.namespace == "AWS/Usage" && alert.labels.metric in ["ResourceCount", "CallCount"]
    target: ${alert.account}
    with:
      service: >-                         # the run looks up a code that is still wrong
        ${{"CloudWatch": "monitoring", "Step Functions": "states", "EventBridge": "events", "EFS": "elasticfilesystem",
        "EMR": "elasticmapreduce", "EMR Serverless": "emr-serverless", "EC2 Auto Scaling": "autoscaling", "Prometheus": "aps"}
        [?alert.labels.Service].orValue(alert.labels.Service.lowerAscii().replace(" ", ""))}
      usage: ${alert.labels.Resource} ${alert.labels.?Class.orValue("None")}
      alarm: ${alert.name}
      region: ${alert.region}
    start: propose

preflight:
  - id: find
    run: quota-find
    with: { service: "${params.service}", quota: "${params.quota}", usage: "${params.usage}" }
  - set: { quota: steps.find.quota }
  - id: used
    when: vars.quota.usageMetric.metricName != ""
    action: aws.metric
    with: { namespace: "${vars.quota.usageMetric.metricNamespace}", metric: "${vars.quota.usageMetric.metricName}",
            dimensions: "${vars.quota.usageMetric.metricDimensions}", window: 1h,
            statistic: "${listed(vars.quota.usageMetric.metricStatisticRecommendation, 'Maximum')}" }
  - id: requests
    action: aws.call
    with: { service: service-quotas, operation: ListRequestedServiceQuotaChangeHistoryByQuota, limit: 1000, complete: true,
            params: { serviceCode: "${params.service}", quotaCode: "${vars.quota.quotaCode}" } }
    evidence: Earlier requests for this quota
    keep: { open: 'result.requestedQuotas.filter(r, r.status in ["PENDING", "CASE_OPENED"]).map(r, r.id)' }

decide:
  - set: { value: int(vars.quota.value), pending: size(steps.requests.open) > 0 }
  - set: { desired: "params.desired.orValue(vars.value + max([1, vars.value / 2]))" }
  - assert: vars.quota.adjustable
    message: AWS does not raise "${vars.quota.quotaName}". Free some of it, or spread the load over accounts or regions.
  - assert: vars.desired > vars.value && (vars.value == 0 || vars.desired <= vars.value * limits.maxFactor)
    message: The quota is ${vars.value}. "desired" has to be more, and at most ${limits.maxFactor} times as much.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: '${vars.pending ? "Follow the open request for the quota" : "Ask AWS to raise the quota to " + string(vars.desired)}'
      finding:
        object: ${vars.quota.quotaName}
        cause: '"${vars.quota.quotaName}" is ${vars.value}.'
        evidence:
          - >-
            Highest use in an hour: ${steps.used.found.orValue(false) ? string(int(steps.used.max.orValue(0.0))) : "not
            measured"}.
        advice: >-
          It would ${vars.pending ? "follow the request that is open" : "ask for " + string(vars.desired)}. AWS may take days:
          check what can be freed, and whether the growth is wanted.
        before: ${vars.value}
        after: '${vars.pending ? vars.value : vars.desired}'

act:
  - id: request
    title: Ask AWS for ${vars.desired}
    when: "!vars.pending"
    gate: >-
      Ask AWS to raise "${vars.quota.quotaName}" from ${vars.value} to ${vars.desired}? A quota also limits runaway
      cost.
    lock: quota/${vars.quota.quotaCode}
    risk: disruptive                      # so the run goes on when the alarm ends
    action: aws.call
    with: { service: service-quotas, operation: RequestServiceQuotaIncrease,
            params: { serviceCode: "${params.service}", quotaCode: "${vars.quota.quotaCode}",
                      desiredValue: "${double(vars.desired)}" } }
    keep: { id: result.requestedQuota.id }
    undo: { none: A request cannot be withdrawn. }

verify:
  - id: decided
    title: AWS has decided
    action: aws.call
    with: { service: service-quotas, operation: GetRequestedServiceQuotaChange,
            params: { requestId: "${steps.request.id.orValue(steps.requests.open.join(''))}" } }
    keep: { status: result.requestedQuota.status, ticket: result.requestedQuota.caseId }
    until: '!(result.status in ["PENDING", "CASE_OPENED"])'
    status: 'the request is ${result.status}; support case: ${listed(result.ticket, "none")}'
    every: 15m
    within: 7d
  - id: applied                           # a closed case says nothing, and an approved value takes a while
    title: The quota is higher
    when: steps.decided.status in ["APPROVED", "CASE_CLOSED"]
    action: aws.call
    with: { service: service-quotas, operation: GetServiceQuota,
            params: { serviceCode: "${params.service}", quotaCode: "${vars.quota.quotaCode}" } }
    keep: { value: int(result.quota.value) }
    until: result.value > vars.value
    status: the quota is ${result.value}
    every: 5m
    within: 1h
    on-timeout: continue
  - when: steps.applied.value.orValue(0) <= vars.value
    finish:
      outcome: handed-over
      message: >-
        AWS has not raised "${vars.quota.quotaName}" (${steps.decided.status}). Give your reasons in a support case.
        Case so far: ${listed(steps.decided.ticket, "none")}.
  - finish:
      outcome: done
      message: The quota "${vars.quota.quotaName}" is ${steps.applied.value.orValue(0)} now. Retry the operation that was refused.
