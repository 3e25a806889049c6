runbook: nosql-capacity-recover
story:
  en: A campaign sends more orders than a DynamoDB table may write.
  ja: キャンペーンで注文が増え、DynamoDB テーブルの書き込みキャパシティを超えています。
aws:                                      # not moto's table, since the alarm has to follow its capacity
  resources:
    tables:
      orders-$ROUND: { ProvisionedThroughput: { ReadCapacityUnits: 10, WriteCapacityUnits: 50 } }
  answers:
    - { operation: "dynamodb:DescribeTable", resource: "tables/${request.TableName}", answer: { Table: "${resource}" } }
    - operation: dynamodb:UpdateTable
      resource: tables/${request.TableName}
      set: { ProvisionedThroughput: "${request.ProvisionedThroughput}" }
      answer: { TableDescription: "${resource}" }
    - operation: cloudwatch:GetMetricData
      when: { MetricDataQueries: [{ MetricStat: { Metric: { MetricName: WriteThrottleEvents } } }] }
      answer: { MetricDataResults: [{ StatusCode: Complete, Timestamps: ["${now}"], Values: [900] }] }
    - operation: cloudwatch:GetMetricData
      when: { MetricDataQueries: [{ MetricStat: { Metric: { Namespace: AWS/DynamoDB } } }] }
      answer: { MetricDataResults: [{ StatusCode: Complete }] }
    - { operation: "application-autoscaling:DescribeScalableTargets", answer: {} }
    - operation: cloudwatch:DescribeAlarms
      when: { AlarmNames: [orders-$ROUND-throttles] }
      resource: tables/orders-$ROUND
      while: { ProvisionedThroughput: { WriteCapacityUnits: 100 } }
      answer: { MetricAlarms: [{ StateValue: OK }] }
    - { operation: "cloudwatch:DescribeAlarms", when: { AlarmNames: [orders-$ROUND-throttles] }, answer: { MetricAlarms: [{ StateValue: ALARM }] } }
watch:
  orders: { resource: tables/orders-$ROUND }
alert:
  source: cloudwatch
  name: orders-$ROUND-throttles
  account: "123456789012"
  labels: { namespace: AWS/DynamoDB, metric: WriteThrottleEvents, TableName: orders-$ROUND }
finding: [900 writes, 50 units to 100]
kill-at: dynamodb:UpdateTable
repeats: ["dynamodb:UpdateTable"]
recovered: [vars.orders.ProvisionedThroughput.WriteCapacityUnits == 100]
undo:
  at: dynamodb:UpdateTable
  restores: [vars.orders.ProvisionedThroughput.WriteCapacityUnits]
