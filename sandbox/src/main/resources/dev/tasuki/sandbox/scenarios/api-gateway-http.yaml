runbook: api-gateway-recover
story:
  en: Since an HTTP API deployed a change automatically, it answers two of five requests with 500.
  ja: HTTP API の自動デプロイ後、リクエストの 4 割に 500 が返っています。
aws:                                      # built from the service's model, since moto has no deployments of HTTP APIs
  resources:
    httpStages:
      live: { StageName: live, DeploymentId: bad2, AutoDeploy: true }
  answers:
    - { operation: "apigateway:GetRestApis", answer: {} }
    - { operation: "apigatewayv2:GetApis", answer: { Items: [{ ApiId: h$ROUND, Name: cart, ProtocolType: HTTP }] } }
    - { operation: "apigatewayv2:GetStages", resource: httpStages/live, answer: { Items: ["${resource}"] } }
    - { operation: "apigatewayv2:GetStage", resource: httpStages/live, answer: "${resource}" }
    - operation: apigatewayv2:GetDeployments
      answer:
        Items:
          - { DeploymentId: good1, DeploymentStatus: DEPLOYED, CreatedDate: "2025-04-01T00:00:00Z" }
          - { DeploymentId: bad2, DeploymentStatus: DEPLOYED, CreatedDate: "${now}" }
    - { operation: "apigatewayv2:UpdateStage", when: { AutoDeploy: false }, resource: httpStages/live, set: { AutoDeploy: false }, answer: "${resource}" }
    - operation: apigatewayv2:UpdateStage
      resource: httpStages/live
      while: { AutoDeploy: false }
      set: { DeploymentId: "${request.DeploymentId}", AutoDeploy: "${request.AutoDeploy}" }
      answer: ${resource}
    - { operation: "apigatewayv2:UpdateStage", error: BadRequestException }
    - operation: cloudwatch:GetMetricData
      when: { MetricDataQueries: [{ MetricStat: { Metric: { MetricName: 5xx } } }] }
      resource: httpStages/live
      while: { DeploymentId: bad2 }
      answer: { MetricDataResults: [{ StatusCode: Complete, Timestamps: ["${now}"], Values: [0.4] }] }
    - operation: cloudwatch:GetMetricData
      when: { MetricDataQueries: [{ MetricStat: { Metric: { Dimensions: [{ Name: ApiId }] } } }] }
      answer: { MetricDataResults: [{ StatusCode: Complete, Timestamps: ["${now}"], Values: [0] }] }
    - { operation: "cloudwatch:DescribeAlarms", when: { AlarmNames: [cart-$ROUND-5xx] }, answer: {} }
watch:
  stage: { resource: httpStages/live }
alert:
  source: cloudwatch
  name: cart-$ROUND-5xx
  account: "123456789012"
  labels: { namespace: AWS/ApiGateway, metric: 5xx, ApiId: h$ROUND, Stage: live }
finding: [40 % with 5xx, from bad2 to good1]
params: { steady: 5s }
kill-at: apigatewayv2:UpdateStage
repeats: ["apigatewayv2:UpdateStage"]
recovered: ['vars.stage.DeploymentId == "good1"']
undo:
  at: apigatewayv2:UpdateStage
  restores: [vars.stage.DeploymentId, vars.stage.AutoDeploy]
