runbook: eks-api-unreachable
story:
  en: A clean-up has scheduled the deletion of the cluster's KMS key.
  ja: 不要リソースの整理で、クラスターの KMS キーの削除が予約されてしまいました。
configuration: { clusters: { prod-a: { eks-name: shop } } }
aws:
  resources:
    keys:
      shop: { Arn: "arn:aws:kms:ap-northeast-1:123456789012:key/shop-$ROUND", KeyState: PendingDeletion }
  answers:
    - operation: eks:DescribeCluster
      answer: { cluster: { status: ACTIVE, encryptionConfig: [{ provider: { keyArn: "${resources.keys.shop.Arn}" } }] } }
    - { operation: "kms:DescribeKey", resource: keys/shop, answer: { KeyMetadata: "${resource}" } }
    - { operation: "kms:CancelKeyDeletion", resource: keys/shop, set: { KeyState: Disabled }, answer: {} }
    - { operation: "kms:EnableKey", resource: keys/shop, while: { KeyState: Disabled }, set: { KeyState: Enabled }, answer: {} }
watch:
  key: { resource: keys/shop }
alert: { name: KubeAPIDown, labels: { round: "$ROUND" } }
finding: [is scheduled for deletion]
params: { steady: 5s }
kill-at: kms:CancelKeyDeletion
recovered: ['vars.key.KeyState == "Enabled"']
