runbook: stream-retries-restore
story:
  en: A function that choked on bad records has been corrected, and its stream is still set to skip records.
  ja: 不正なレコードで失敗していた関数は修正されましたが、ストリームはレコードをスキップする設定のままです。
aws:
  resources:
    mappings:
      clicks: { UUID: a1b2c3d4-5678-90ab-cdef-111122223333, State: Enabled, MaximumRetryAttempts: 3, BisectBatchOnFunctionError: true,
                EventSourceArn: "arn:aws:kinesis:ap-northeast-1:123456789012:stream/clicks" }
  answers:
    - { operation: "lambda:ListEventSourceMappings", resource: mappings/clicks, answer: { EventSourceMappings: ["${resource}"] } }
    - operation: lambda:UpdateEventSourceMapping
      resource: mappings/clicks
      set: { MaximumRetryAttempts: "${request.MaximumRetryAttempts}", BisectBatchOnFunctionError: "${request.BisectBatchOnFunctionError}" }
      answer: {}
    - operation: cloudwatch:GetMetricData
      when: { MetricDataQueries: [{ MetricStat: { Metric: { Namespace: AWS/Lambda } } }] }
      answer: { MetricDataResults: [{ StatusCode: Complete, Timestamps: ["${now}"], Values: [0] }] }
watch:
  mapping: { resource: mappings/clicks }
target: prod
params: { name: clicks-$ROUND, mapping: a1b2c3d4-5678-90ab-cdef-111122223333 }
finding: [skips records of, stream/clicks]
kill-at: lambda:UpdateEventSourceMapping
repeats: ["lambda:UpdateEventSourceMapping"]
recovered: ["vars.mapping.MaximumRetryAttempts == -1 && !vars.mapping.BisectBatchOnFunctionError"]
undo:
  at: lambda:UpdateEventSourceMapping
  restores: [vars.mapping.MaximumRetryAttempts, vars.mapping.BisectBatchOnFunctionError]
