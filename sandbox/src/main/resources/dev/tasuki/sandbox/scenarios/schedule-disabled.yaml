runbook: schedule-and-event-recover
story:
  en: The schedule of the nightly billing was disabled for a maintenance, and nobody enabled it again.
  ja: 夜間の請求処理のスケジュールが、メンテナンスで無効にされたままになっています。
aws:
  setup:
    - operation: scheduler:CreateSchedule
      with:
        Name: bill-$ROUND
        State: DISABLED
        ScheduleExpression: cron(0 3 * * ? *)
        ScheduleExpressionTimezone: Asia/Tokyo
        FlexibleTimeWindow: { Mode: FLEXIBLE, MaximumWindowInMinutes: 10 }
        Target:
          Arn: arn:aws:lambda:ap-northeast-1:123456789012:function:bill
          RoleArn: arn:aws:iam::123456789012:role/bill
          Input: all-customers
watch:
  schedule: { operation: "scheduler:GetSchedule", with: { Name: bill-$ROUND } }
alert:
  source: eventbridge
  name: AWS API Call via CloudTrail
  account: "123456789012"
  labels: { source: aws.scheduler }
  detail: { eventName: UpdateSchedule, eventSource: scheduler.amazonaws.com, requestParameters: { name: bill-$ROUND, state: DISABLED } }
finding: [is DISABLED]
kill-at: scheduler:UpdateSchedule
recovered: ['vars.schedule.State == "ENABLED"', 'vars.schedule.Target.Input == "all-customers"']
undo:
  at: scheduler:UpdateSchedule
  restores: [vars.schedule.State]
