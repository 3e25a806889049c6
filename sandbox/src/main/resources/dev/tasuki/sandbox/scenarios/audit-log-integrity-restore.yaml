runbook: audit-log-integrity-restore
story:
  en: An intruder has deleted the log of CloudTrail that shows what they did.
  ja: 侵入者が、自分の操作が記録された CloudTrail のログを削除しました。
aws:
  setup:
    - { operation: "s3:CreateBucket", with: { Bucket: trail-$ROUND, CreateBucketConfiguration: { LocationConstraint: "${region}" } } }
    - { operation: "s3:PutBucketVersioning", with: { Bucket: trail-$ROUND, VersioningConfiguration: { Status: Enabled } } }
    - operation: s3:PutObject
      with: { Bucket: trail-$ROUND, Key: AWSLogs/123456789012/CloudTrail/ap-northeast-1/2026/01/04/1.json.gz, Body: Z29vZA== }
watch:
  logs: { operation: "s3:ListObjectsV2", with: { Bucket: trail-$ROUND } }
arrange:
  - set: { delivered: now }
  - await: now > timestamp(vars.delivered) + duration("3s")    # S3 keeps times to the second
  - { operation: "s3:DeleteObject", with: { Bucket: trail-$ROUND, Key: AWSLogs/123456789012/CloudTrail/ap-northeast-1/2026/01/04/1.json.gz } }
alert:
  source: eventbridge
  name: Object Deleted
  account: "123456789012"
  labels: { source: aws.s3 }
  detail:
    reason: DeleteObject
    bucket: { name: trail-$ROUND }
    object: { key: AWSLogs/123456789012/CloudTrail/ap-northeast-1/2026/01/04/1.json.gz }
finding: [1 of 1 log and]
forms: { validated: { valid: true, proof: AUDIT-1 } }
kill-at: s3:CopyObject
recovered: [vars.logs.KeyCount == 1]
undo:
  at: s3:CopyObject
  restores: [vars.logs.KeyCount]
