runbook: schedule-and-event-recover
story:
  en: Somebody has disabled the rule that starts the nightly billing.
  ja: 夜間の請求処理を起動するルールが無効にされました。
aws:
  setup:
    - { operation: "events:PutRule", with: { Name: billing-$ROUND, ScheduleExpression: "cron(0 18 * * ? *)", State: DISABLED } }
watch:
  rule: { operation: "events:DescribeRule", with: { Name: billing-$ROUND } }
alert:
  source: eventbridge
  name: AWS API Call via CloudTrail
  account: "123456789012"
  labels: { source: aws.events }
  detail: { eventSource: events.amazonaws.com, eventName: DisableRule, requestParameters: { name: billing-$ROUND } }
finding: [is DISABLED, cron(0 18]
kill-at: events:EnableRule
repeats: ["events:EnableRule"]
recovered: ['vars.rule.State == "ENABLED"']
undo:
  at: events:EnableRule
  restores: [vars.rule.State]
