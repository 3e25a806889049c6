runbook: cloud-audit-restore
story:
  en: Somebody has stopped the trail of the account.
  ja: アカウントの証跡が何者かに停止されました。
aws:
  resources:
    trails:
      main-$ROUND: { Name: main-$ROUND, S3BucketName: audit-logs, LogFileValidationEnabled: true, IsLogging: false }
  answers:
    - { operation: "cloudtrail:GetTrail", resource: "trails/${request.Name}", answer: { Trail: "${resource}" } }
    - operation: cloudtrail:GetEventSelectors
      answer: { EventSelectors: [{ IncludeManagementEvents: true, ReadWriteType: All }] }
    - operation: cloudtrail:GetTrailStatus
      resource: trails/${request.Name}
      while: { IsLogging: true }
      answer: { IsLogging: true, LatestDeliveryTime: "${now}", LatestDigestDeliveryTime: "${now}" }
    - { operation: "cloudtrail:GetTrailStatus", answer: { IsLogging: false } }
    - { operation: "cloudtrail:StartLogging", resource: "trails/${request.Name}", set: { IsLogging: true }, answer: {} }
watch:
  trail: { resource: trails/main-$ROUND }
alert:
  source: eventbridge
  name: AWS API Call via CloudTrail
  account: "123456789012"
  labels: { source: aws.cloudtrail }
  detail:
    eventSource: cloudtrail.amazonaws.com
    eventName: StopLogging
    eventTime: ${now}
    userIdentity: { arn: "arn:aws:iam::123456789012:user/mallory" }
    requestParameters: { name: main-$ROUND }
finding: [the trail is stopped, mallory]
kill-at: cloudtrail:StartLogging
repeats: ["cloudtrail:StartLogging"]
recovered: [vars.trail.IsLogging]
