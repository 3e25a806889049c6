# A deleted object of 100 MB that is copied back in parts, without any of its bytes.
resources:
  objects:
    dump: { deleted: true, restored: false }
  parts: {}
answers:
  - { operation: s3:GetBucketVersioning, answer: { Status: Enabled } }
  - { operation: s3:GetBucketTagging, answer: { TagSet: [] } }
  - operation: s3:ListObjectVersions
    when: { KeyMarker: dump, VersionIdMarker: marker }
    answer: { Versions: [{ Key: dump, VersionId: good, IsLatest: false, LastModified: "2020-01-01T00:00:00Z" }] }
  - operation: s3:ListObjectVersions
    resource: objects/dump
    answer:
      IsTruncated: true
      NextKeyMarker: dump
      NextVersionIdMarker: marker
      Versions: [{ Key: dump, VersionId: copy, ETag: copy, IsLatest: "${resource.restored}", LastModified: "${now}" }]
      DeleteMarkers: [{ Key: dump, VersionId: marker, IsLatest: "${resource.deleted}", LastModified: "2020-01-03T00:00:00Z" }]
  - operation: s3:HeadObject
    when: { VersionId: good }
    answer: { ContentLength: 100000000, ServerSideEncryption: "aws:kms", SSEKMSKeyId: key-1 }
  - { operation: s3:HeadObject, resource: objects/dump, answer: { Metadata: "${resource.Metadata}" } }
  - { operation: s3:GetObjectTagging, answer: { TagSet: [{ Key: team, Value: a&b }] } }
  - { operation: s3:CreateMultipartUpload, resource: objects/dump, set: { Metadata: "${request.Metadata}" }, answer: { UploadId: "${id}" } }
  - operation: s3:UploadPartCopy
    create: parts/${request.PartNumber}
    set: { PartNumber: "${request.PartNumber}", ETag: "${id}" }
    answer: { CopyPartResult: { ETag: "${id}" } }
  - { operation: s3:ListParts, answer: { Parts: "${resources.parts}" } }
  - { operation: s3:AbortMultipartUpload, answer: {} }
  - { operation: s3:CompleteMultipartUpload, resource: objects/dump, set: { deleted: false, restored: true }, answer: { Key: dump } }
  - { operation: s3:DeleteObject, resource: objects/dump, set: { deleted: true, restored: false } }
