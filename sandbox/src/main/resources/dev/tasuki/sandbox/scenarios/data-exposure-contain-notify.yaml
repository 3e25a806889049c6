runbook: data-exposure-contain-notify
story:
  en: Somebody has made a bucket with lists of customers readable by everybody.
  ja: 顧客名簿の入ったバケットが、誰でも読める設定にされました。
aws:
  setup:
    - operation: s3:CreateBucket
      with: { Bucket: customers-$ROUND, ACL: public-read, CreateBucketConfiguration: { LocationConstraint: "${region}" } }
    - { operation: "s3:PutPublicAccessBlock", with: { Bucket: customers-$ROUND, PublicAccessBlockConfiguration: { IgnorePublicAcls: false } } }
  answers:
    - { operation: "s3:GetBucketPolicyStatus", error: NoSuchBucketPolicy, status: 404 }
    - operation: cloudtrail:LookupEvents
      when: { LookupAttributes: [{ AttributeValue: customers-$ROUND }] }
      answer: { Events: [{ EventName: PutBucketAcl, Username: intern, EventTime: "${now}" }] }
watch:
  block: { operation: "s3:GetPublicAccessBlock", with: { Bucket: customers-$ROUND } }
alert:
  source: eventbridge
  name: Access Analyzer Finding
  account: "123456789012"
  labels: { source: aws.access-analyzer }
  detail: { isPublic: true, status: ACTIVE, resourceType: "AWS::S3::Bucket", resource: "arn:aws:s3:::customers-$ROUND" }
finding: [open to everybody, PutBucketAcl (intern)]
forms:
  outside/tested: { refused: true }
  contents: { japan: true, europe: false, cards: false, basis: 900 names and addresses. }
  reported: { proof: LEGAL-1 }
kill-at: s3:PutPublicAccessBlock
repeats: ["s3:PutPublicAccessBlock"]
recovered: [vars.block.PublicAccessBlockConfiguration.IgnorePublicAcls]
