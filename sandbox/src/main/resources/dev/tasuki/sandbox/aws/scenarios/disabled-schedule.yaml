# A disabled schedule with settings that an update resets if it leaves them out.
setup:
  - operation: scheduler:CreateSchedule
    with:
      Name: shop-bill
      State: DISABLED
      ScheduleExpression: cron(0 3 * * ? *)
      ScheduleExpressionTimezone: Asia/Tokyo
      FlexibleTimeWindow: { Mode: FLEXIBLE, MaximumWindowInMinutes: 10 }
      Target:
        Arn: arn:aws:lambda:ap-northeast-1:123456789012:function:bill
        RoleArn: arn:aws:iam::123456789012:role/bill
        Input: all-customers
