block: api-stage-state
title: Read the deployment and response rates of a stage of a REST or HTTP API
region: ${params.region}
parameters:
  api: { type: string, description: Name or id }
  stage: { type: string, description: Empty for the only one }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: apis
    action: aws.call
    with: { service: apigateway, operation: GetRestApis, complete: true, limit: 1000 }
    keep: { found: "result.items.filter(a, params.api in [a.id, a.name]).map(a, [a.id, a.name])" }
  - set: { http: size(steps.apis.found) == 0 }
  - id: httpApis
    when: vars.http
    action: aws.call
    with: { service: apigatewayv2, operation: GetApis, complete: true, limit: 1000 }
    keep: { found: 'result.items.filter(a, a.protocolType == "HTTP" && params.api in [a.apiId, a.name]).map(a, [a.apiId, a.name])' }
  - set: { found: steps.httpApis.found.orValue(steps.apis.found) }
  - assert: size(vars.found) == 1
    message: ${size(vars.found)} REST or HTTP APIs are called ${params.api}. Give the id of one.
  - id: stages
    when: "!vars.http"
    action: aws.call
    with: { service: apigateway, operation: GetStages,
            params: { restApiId: "${vars.found[0][0]}" } }
    evidence: The stages before the change
    keep:
      names: result.item.map(s, s.stageName)
      chosen: result.item.filter(s, params.stage in ["", s.stageName]).map(s, [s.stageName, s.deploymentId])
      canary: result.item.filter(s, params.stage in ["", s.stageName]).map(s, s.canarySettings.percentTraffic)
      limit: >-
        result.item.filter(s, params.stage in ["", s.stageName] && "*/*" in s.methodSettings)
        .map(s, s.methodSettings["*/*"].throttlingRateLimit)
  - id: httpStages
    when: vars.http
    action: aws.call
    with: { service: apigatewayv2, operation: GetStages, complete: true, params: { apiId: "${vars.found[0][0]}" } }
    evidence: The stages before the change
    keep:
      names: result.items.map(s, s.stageName)
      chosen: result.items.filter(s, params.stage in ["", s.stageName]).map(s, [s.stageName, s.deploymentId])
      routes: result.items.filter(s, params.stage in ["", s.stageName]).map(s, s.defaultRouteSettings)
      autoDeploy: result.items.exists(s, params.stage in ["", s.stageName] && s.autoDeploy)
      managed: result.items.exists(s, params.stage in ["", s.stageName] && s.apiGatewayManaged)
  - set:
      names: steps.stages.names.orValue([]) + steps.httpStages.names.orValue([])
      chosen: steps.stages.chosen.orValue([]) + steps.httpStages.chosen.orValue([])
      routes: steps.httpStages.routes.orValue([])
  - assert: size(vars.chosen) == 1
    message: Give one of its stages as "stage" (${listed(vars.names, "it has none")}).
  - id: deployments                       # with several stages, the one before may never have run in this one
    when: size(vars.names) == 1 && !vars.http
    action: aws.call
    with: { service: apigateway, operation: GetDeployments, limit: 2000,
            params: { restApiId: "${vars.found[0][0]}" } }
    keep:
      before: >-
        result.truncated ? "" : result.items.filter(d, d.id == vars.chosen[0][1] && d.createdDate > now - duration("24h"))
        .map(fresh, max(result.items.filter(d, d.createdDate < fresh.createdDate).map(d, string(d.createdDate) + " " + d.id) + [" "]))
        .map(line, line.split(" ")[1]).join("")
  - id: httpDeployments
    when: size(vars.names) == 1 && vars.http
    action: aws.call
    with: { service: apigatewayv2, operation: GetDeployments, limit: 2000, params: { apiId: "${vars.found[0][0]}" } }
    keep:
      before: >-
        result.truncated ? "" : result.items.filter(d, d.deploymentId == vars.chosen[0][1] && d.createdDate > now - duration("24h"))
        .map(fresh, max(result.items.filter(d, d.createdDate < fresh.createdDate && d.deploymentStatus == "DEPLOYED")
        .map(d, string(d.createdDate) + " " + d.deploymentId) + [" "]).split(" ")[1]).join("")
  - set:
      dimensions: 'vars.http ? {"ApiId": vars.found[0][0], "Stage": vars.chosen[0][0]} : {"ApiName": vars.found[0][1], "Stage": vars.chosen[0][0]}'
      errorMetric: 'vars.http ? "5xx" : "5XXError"'
      refusalMetric: 'vars.http ? "4xx" : "4XXError"'
  - parallel:
      - id: errors
        action: aws.metric
        with: { namespace: AWS/ApiGateway, metric: "${vars.errorMetric}", window: 10m, dimensions: "${vars.dimensions}" }
      - id: refusals
        action: aws.metric
        with: { namespace: AWS/ApiGateway, metric: "${vars.refusalMetric}", window: 10m, dimensions: "${vars.dimensions}" }
      - id: requests
        action: aws.metric
        with: { namespace: AWS/ApiGateway, metric: Count, statistic: SampleCount, window: 10m,
                dimensions: "${vars.dimensions}" }
  - id: silent
    when: "!steps.errors.found && !steps.refusals.found && !steps.requests.found"
    finish:
      outcome: handed-over
      message: >-
        CloudWatch has no data for ${params.api}/${vars.chosen[0][0]} in the last ten minutes, so Tasuki cannot tell whether it
        fails. Check whether requests reach it: DNS, the custom domain and its mappings.
outputs:
  id: vars.found[0][0]
  http: vars.http
  stage: vars.chosen[0][0]
  deployment: vars.chosen[0][1]
  fallback: steps.deployments.before.or(steps.httpDeployments.before).orValue("")    # empty unless the deployment is less than a day old
  canary: steps.stages.canary.orValue([0.0])[0]
  limit: steps.stages.limit.orValue(vars.routes.map(r, r.throttlingRateLimit))[?0].orValue(0.0)
  burst: vars.routes.map(r, r.throttlingBurstLimit)[?0].orValue(0)
  detailedMetrics: vars.routes.exists(r, r.detailedMetricsEnabled)
  autoDeploy: steps.httpStages.autoDeploy.orValue(false)
  managed: steps.httpStages.managed.orValue(false)
  errorMetric: vars.errorMetric
  refusalMetric: vars.refusalMetric
  dimensions: vars.dimensions
  failing: steps.errors.average * 100.0
  refused: steps.refusals.average * 100.0
  rate: steps.requests.max / 60.0
