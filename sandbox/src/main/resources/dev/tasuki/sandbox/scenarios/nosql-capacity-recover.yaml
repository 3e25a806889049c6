runbook: nosql-capacity-recover
story:
  en: A campaign sends more orders than a DynamoDB table may write.
  ja: キャンペーンで注文が増え、DynamoDB テーブルの書き込みキャパシティを超えています。
aws:
  setup:
    - operation: dynamodb:CreateTable
      with:
        TableName: orders-$ROUND
        KeySchema: [{ AttributeName: id, KeyType: HASH }]
        AttributeDefinitions: [{ AttributeName: id, AttributeType: S }]
        ProvisionedThroughput: { ReadCapacityUnits: 10, WriteCapacityUnits: 50 }
  answers:
    - operation: cloudwatch:GetMetricData
      when: { MetricDataQueries: [{ MetricStat: { Metric: { MetricName: WriteThrottleEvents } } }] }
      answer: { MetricDataResults: [{ StatusCode: Complete, Timestamps: ["${now}"], Values: [900] }] }
    - operation: cloudwatch:GetMetricData
      when: { MetricDataQueries: [{ MetricStat: { Metric: { Namespace: AWS/DynamoDB } } }] }
      answer: { MetricDataResults: [{ StatusCode: Complete }] }
    - { operation: "application-autoscaling:DescribeScalableTargets", answer: {} }
    - { operation: "cloudwatch:DescribeAlarms", when: { AlarmNames: [orders-$ROUND-throttles] }, answer: { MetricAlarms: [{ StateValue: INSUFFICIENT_DATA }] } }
watch:
  orders: { operation: "dynamodb:DescribeTable", with: { TableName: orders-$ROUND } }
alert:
  source: cloudwatch
  name: orders-$ROUND-throttles
  account: "123456789012"
  labels: { namespace: AWS/DynamoDB, metric: WriteThrottleEvents, TableName: orders-$ROUND }
finding: [900 writes, 50 units to 100]
kill-at: dynamodb:UpdateTable
repeats: ["dynamodb:UpdateTable"]
recovered: [vars.orders.Table.ProvisionedThroughput.WriteCapacityUnits == 100]
undo:
  at: dynamodb:UpdateTable
  restores: [vars.orders.Table.ProvisionedThroughput.WriteCapacityUnits]
