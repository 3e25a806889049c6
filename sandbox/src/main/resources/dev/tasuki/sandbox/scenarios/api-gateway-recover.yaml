runbook: api-gateway-recover
story:
  en: Since a REST API was deployed, it answers two of five requests with 502.
  ja: REST API のデプロイ後、リクエストの 4 割に 502 が返っています。
aws:
  resources:
    stages:
      prod: { stageName: prod, deploymentId: bad2 }
  answers:
    - { operation: "apigateway:GetRestApis", answer: { items: [{ id: a1b2c3, name: shop-$ROUND }] } }
    - { operation: "apigateway:GetStages", resource: stages/prod, answer: { item: ["${resource}"] } }
    - { operation: "apigateway:GetStage", resource: stages/prod, answer: "${resource}" }
    - operation: apigateway:GetDeployments
      answer: { items: [{ id: good1, createdDate: "2025-04-01T00:00:00Z" }, { id: bad2, createdDate: "${now}" }] }
    - operation: apigateway:UpdateStage
      resource: stages/prod
      set: { deploymentId: "${request.patchOperations.0.value}" }
      answer: ${resource}
    - operation: cloudwatch:GetMetricData
      when: { MetricDataQueries: [{ MetricStat: { Metric: { MetricName: 5XXError } } }] }
      resource: stages/prod
      while: { deploymentId: bad2 }
      answer: { MetricDataResults: [{ StatusCode: Complete, Timestamps: ["${now}"], Values: [0.4] }] }
    - operation: cloudwatch:GetMetricData
      when: { MetricDataQueries: [{ MetricStat: { Metric: { Namespace: AWS/ApiGateway } } }] }
      answer: { MetricDataResults: [{ StatusCode: Complete, Timestamps: ["${now}"], Values: [0] }] }
    - { operation: "cloudwatch:DescribeAlarms", when: { AlarmNames: [shop-$ROUND-5xx] }, answer: {} }
watch:
  stage: { resource: stages/prod }
alert:
  source: cloudwatch
  name: shop-$ROUND-5xx
  account: "123456789012"
  labels: { namespace: AWS/ApiGateway, metric: 5XXError, ApiName: shop-$ROUND, Stage: prod }
finding: [40 % with 5xx, from bad2 to good1]
params: { steady: 5s }
kill-at: apigateway:UpdateStage
repeats: ["apigateway:UpdateStage"]
recovered: ['vars.stage.deploymentId == "good1"']
undo:
  at: apigateway:UpdateStage
  restores: [vars.stage.deploymentId]
