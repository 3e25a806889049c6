# A bucket in moto with three objects that say "good", to be overwritten or deleted.
setup:
  - operation: s3:CreateBucket
    with: { Bucket: shop-orders, CreateBucketConfiguration: { LocationConstraint: "${region}" } }
  - { operation: s3:PutBucketVersioning, with: { Bucket: shop-orders, VersioningConfiguration: { Status: Enabled } } }
  - operation: s3:PutObject
    with: { Bucket: shop-orders, Key: "orders/1 注文+a.csv", Body: Z29vZA==, ContentType: text/csv, Metadata: { team: orders } }
  - { operation: s3:PutObject, with: { Bucket: shop-orders, Key: orders/2.csv, Body: Z29vZA== } }
  - { operation: s3:PutObject, with: { Bucket: shop-orders, Key: orders/3.csv, Body: Z29vZA== } }
