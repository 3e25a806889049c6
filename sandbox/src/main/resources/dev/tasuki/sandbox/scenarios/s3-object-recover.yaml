runbook: s3-object-recover
story:
  en: A script has deleted one order from a bucket, and overwritten another.
  ja: スクリプトがバケットの注文データを 1 件削除し、1 件上書きしました。
target: prod
aws:
  setup:
    - { operation: "s3:CreateBucket", with: { Bucket: orders-$ROUND, CreateBucketConfiguration: { LocationConstraint: "${region}" } } }
    - { operation: "s3:PutBucketVersioning", with: { Bucket: orders-$ROUND, VersioningConfiguration: { Status: Enabled } } }
    - { operation: "s3:PutObject", with: { Bucket: orders-$ROUND, Key: 1.csv, Body: Z29vZA== } }
    - { operation: "s3:PutObject", with: { Bucket: orders-$ROUND, Key: 2.csv, Body: Z29vZA== } }
watch:
  objects: { operation: "s3:ListObjectsV2", with: { Bucket: orders-$ROUND } }
arrange:
  - set: { good: now }
  - await: now > timestamp(vars.good) + duration("2s")    # S3 keeps times to the second
  - { operation: "s3:DeleteObject", with: { Bucket: orders-$ROUND, Key: 1.csv } }
  - { operation: "s3:PutObject", with: { Bucket: orders-$ROUND, Key: 2.csv, Body: eA== } }
finding: [1 object was deleted, and 1 written]
params: { bucket: orders-$ROUND, wholeBucket: true, time: "${vars.good}" }
kill-at: s3:CopyObject
recovered: ["vars.objects.Contents.map(o, o.Size) == [4, 4]"]
undo:
  at: s3:CopyObject
  restores: ["vars.objects.Contents.map(o, [o.Key, o.Size])"]
