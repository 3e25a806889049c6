runbook: lambda-failure-recover
story:
  en: Since version 8 of a function was released, half of its calls fail.
  ja: 関数のバージョン 8 をリリースしてから、呼び出しの半数が失敗しています。
aws:
  resources:
    aliases:
      invoices-$ROUND: { Name: live, FunctionVersion: "8", RevisionId: first }
  answers:
    - { operation: "lambda:ListAliases", resource: "aliases/${request.FunctionName}", answer: { Aliases: ["${resource}"] } }
    - operation: lambda:GetAlias
      resource: aliases/${request.FunctionName}
      answer: { FunctionVersion: "${resource.FunctionVersion}" }
    - { operation: "lambda:GetFunctionConfiguration", answer: { Timeout: 30, LastModified: "${now}" } }
    - { operation: "lambda:ListVersionsByFunction", answer: { Versions: [{ Version: "7" }, { Version: "8" }] } }
    - { operation: "lambda:GetFunctionConcurrency", answer: {} }
    - operation: lambda:UpdateAlias
      resource: aliases/${request.FunctionName}
      while: { RevisionId: first }
      set: { FunctionVersion: "${request.FunctionVersion}", RevisionId: second }
      answer: { RevisionId: second }
    - operation: lambda:UpdateAlias        # an undo
      when: { FunctionVersion: "8" }
      resource: aliases/${request.FunctionName}
      set: { FunctionVersion: "8", RevisionId: third }
      answer: { RevisionId: third }
    - { operation: "lambda:UpdateAlias", error: PreconditionFailedException }
    - operation: cloudwatch:GetMetricData
      when: { MetricDataQueries: [{ MetricStat: { Metric: { MetricName: Errors } } }] }
      resource: aliases/invoices-$ROUND
      while: { FunctionVersion: "8" }
      answer: { MetricDataResults: [{ StatusCode: Complete, Timestamps: ["${now}"], Values: [0.5] }] }
    - operation: cloudwatch:GetMetricData
      when: { MetricDataQueries: [{ MetricStat: { Metric: { Namespace: AWS/Lambda } } }] }
      answer: { MetricDataResults: [{ StatusCode: Complete, Timestamps: ["${now}"], Values: [0] }] }
watch:
  alias: { resource: aliases/invoices-$ROUND }
alert:
  source: cloudwatch
  name: invoices-$ROUND-errors
  account: "123456789012"
  labels: { namespace: AWS/Lambda, metric: Errors, FunctionName: invoices-$ROUND, Resource: "invoices-$ROUND:live" }
finding: [50 %]
params: { steady: 5s }
kill-at: lambda:UpdateAlias
recovered: ['vars.alias.FunctionVersion == "7"']
undo:
  at: lambda:UpdateAlias
  restores:
    - vars.alias.FunctionVersion
