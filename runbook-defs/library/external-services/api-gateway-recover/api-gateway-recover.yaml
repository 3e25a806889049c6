runbook: api-gateway-recover
title: Recover a stage of API Gateway that fails or throttles
category: external-services
owner: "@platform-sre"
summary: >-
  For REST and HTTP APIs. Makes one change after approval and leaves it in place: it takes traffic off a canary, rolls back a
  deployment from the last day, or doubles a rate limit that the stage has reached. Then it watches real requests. To roll an HTTP
  API back it switches automatic deployments off; you switch them on again. WebSocket APIs, stages of quick create, limits of single
  routes, back ends, authorizers, usage plans and certificates need manual work.
symptoms:
  - API Gateway answers 500, 502 or 504
  - API fails since its stage was deployed
  - clients get 429 Too Many Requests
target: account
region: ${params.region}
max-duration: 45m                         # waits, holds and waiting for responders do not count
lock: api/${params.api}/${params.stage}
premise:                                  # checked again after approval; if false, the run ends
  - alarm-fires: { alarm: "${params.alarm}" }
parameters:
  api: { type: string, max: 255, description: Name or id of the REST or HTTP API }
  stage: { type: string, default: "", max: 128, description: The stage that fails; empty for the only one }
  toDeployment: { type: string, optional: true, pattern: "[a-z0-9]{1,20}", description: A deployment that is known to work }
  normal: { type: number, default: 1, min: 0, max: 50, description: The percentage of errors that is normal }
  steady: { type: duration, default: 10m, min: 5s, max: 15m, description: How long requests must succeed at the end }
  alarm: { type: string, default: "", max: 255, description: The CloudWatch alarm that shows the problem }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
limits:
  rateLimitPercent: { type: number, default: 80, min: 50, max: 100,
                      description: The percentage of its rate limit from which a stage counts as having reached it }
triggers:
  - source: any
    when: alert.failure == "api-gateway-errors" && alert.object.resourceType == "api"
    target: ${alert.object.account}
    with: { api: "${alert.object.resource}", stage: "${alert.labels.?Stage.or(alert.labels.?stage)}",
            alarm: "${alert.object.?alarm}", region: "${alert.object.?region}" }
    start: propose

preflight:
  - { id: api, run: api-stage-state, with: { api: "${params.api}", stage: "${params.stage}" } }

decide:
  - set:
      fails: steps.api.failing > params.normal
      throttled: steps.api.refused > params.normal && steps.api.limit > 0.0 && steps.api.rate * 100.0 >= steps.api.limit * limits.rateLimitPercent
      deployment: params.toDeployment.orValue(steps.api.fallback)
  - set:                                  # the setting of the stage, its value now, and its new value
      remedy: >-
        vars.fails && steps.api.canary > 0.0 ? ["/canarySettings/percentTraffic", string(steps.api.canary), "0.0"]
        : vars.fails && vars.deployment != "" ? ["/deploymentId", steps.api.deployment, vars.deployment]
        : !vars.fails && vars.throttled ? ["/*/*/throttling/rateLimit", string(steps.api.limit), string(steps.api.limit * 2.0)] : []
  - when: size(vars.remedy) == 0
    finish:
      outcome: handed-over
      message: >-
        ${params.api}/${steps.api.stage} answers ${int(steps.api.failing)} % with 5xx and ${int(steps.api.refused)} % with 4xx.
        No fix applies. For 5xx check the back end (lambda-failure-recover) and the VPC link, or give toDeployment: it is only
        guessed for a fresh deployment of an API with one stage. For 4xx check authorizers, usage plans and WAF.
  - id: managed
    when: steps.api.managed
    finish:
      outcome: handed-over
      message: ${params.api}/${steps.api.stage} was made by quick create, and AWS accepts no change to it. Correct the API's integration.
  - set:
      what: >-
        translated({"/canarySettings/percentTraffic": "the percentage for the canary", "/deploymentId": "the deployment",
        "/*/*/throttling/rateLimit": "the limit of requests a second"}[vars.remedy[0]])
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Set ${vars.what.en} of ${params.api}/${steps.api.stage} to ${vars.remedy[2]}
      finding:
        object: ${params.api}/${steps.api.stage}
        harm: >-
          The API ${params.api}/${steps.api.stage} answers ${int(steps.api.failing)} % of requests with 5xx, and
          ${int(steps.api.refused)} % with 4xx.
        cause: >-
          The likely cause is ${!vars.fails ? "the rate limit" : steps.api.canary > 0.0 ? "the canary release" :
          "the latest deployment"} of ${params.api}/${steps.api.stage}.
        evidence:
          - It gets up to ${counted(int(steps.api.rate), "request")} a second.
        advice: Check the access log, and the back end.
        before: ${vars.remedy[1]}
        after: ${vars.remedy[2]}
      message: >-
        ${params.api}/${steps.api.stage} answers ${int(steps.api.failing)} % with 5xx and ${int(steps.api.refused)} % with 4xx,
        at up to ${counted(int(steps.api.rate), "request")} a second. It would change ${vars.what.en} from ${vars.remedy[1]} to
        ${vars.remedy[2]}. Check the access log, and the back end.

act:
  - id: change
    title: Change ${vars.what.en}
    when: "!steps.api.http"
    gate: >-
      Change ${vars.what.en} of ${params.api}/${steps.api.stage} from ${vars.remedy[1]} to ${vars.remedy[2]}? ${vars.fails
      ? "Routes that only the newer deployment has are gone" : "The back end gets up to twice the load"}.
    action: aws.call
    with: { service: apigateway, operation: UpdateStage,
            params: { restApiId: "${steps.api.id}", stageName: "${steps.api.stage}",
                      patchOperations: [ { op: replace, path: "${vars.remedy[0]}", value: "${vars.remedy[2]}" } ] } }
    undo:
      - id: changeBack
        title: Set it back
        action: aws.call
        with: { service: apigateway, operation: UpdateStage,
                params: { restApiId: "${steps.api.id}", stageName: "${steps.api.stage}",
                          patchOperations: [ { op: replace, path: "${vars.remedy[0]}", value: "${vars.remedy[1]}" } ] } }
  - id: changeHttp
    when: steps.api.http
    gate: >-
      Change ${vars.what.en} of ${params.api}/${steps.api.stage} from ${vars.remedy[1]} to ${vars.remedy[2]}? ${vars.fails
      ? "Routes that only the newer deployment has are gone, and nothing is deployed automatically" : "The back end gets up to twice the load"}.
    run: http-stage-change
    with: { api: "${steps.api.id}", stage: "${steps.api.stage}", rollback: "${vars.fails}", from: "${vars.remedy[1]}", to: "${vars.remedy[2]}",
            autoDeploy: "${steps.api.autoDeploy}", burst: "${steps.api.burst}", detailedMetrics: "${steps.api.detailedMetrics}" }

verify:
  - set: { since: now }
  - id: answers
    title: Requests after the change succeed
    action: aws.metric
    with: { namespace: AWS/ApiGateway, metric: "${vars.fails ? steps.api.errorMetric : steps.api.refusalMetric}",
            dimensions: "${steps.api.dimensions}" }
    until: result.points.exists(p, p.at > vars.since) && result.value * 100.0 <= params.normal
    status: >-
      ${result.points.exists(p, p.at > vars.since) ? string(double(int(result.value * 1000.0)) / 10.0) + " % of requests fail" : "CloudWatch
      has no data since the change"}
    within: 30m
    stable: ${params.steady}
    every: ${min([params.steady, duration("1m")])}
  - finish:
      outcome: done
      message: >-
        ${params.api}/${steps.api.stage} works. Make the same change in its source code, or the next deployment reverts it.${
        vars.fails && steps.api.autoDeploy ? " Then switch its automatic deployments on again." : ""}
