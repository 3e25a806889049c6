grants-access: [CreateSession]
not-secret: [keyId, kmsKeyId, kmsMasterKeyID, ssekmsKeyId]
looks:
  policy: { by: GetBucketPolicy, with: { bucket: "${params.bucket}" }, absent: [NoSuchBucketPolicy] }
  versioning: { by: GetBucketVersioning, with: { bucket: "${params.bucket}" } }
changes:
  PutBucketPolicy:
    risk: dangerous
    repeat: safe
    look: policy
    facts: { policy: result.policy }
    after: { policy: params.policy }
  PutPublicAccessBlock: { risk: dangerous, repeat: safe }
  # Its rules can delete every object.
  PutBucketLifecycleConfiguration: { risk: irreversible, repeat: safe }
  # With versioning each of these three makes another version or delete marker.
  CopyObject: { risk: dangerous, repeat: ask }
  DeleteObject:
    risk: irreversible
    repeat: ask
    look: versioning
    facts: { versioning: result.status }
  DeleteObjects:
    risk: irreversible
    repeat: ask
    look: versioning
    facts: { versioning: result.status }
  DeleteBucket: { risk: irreversible, repeat: safe, done: [NoSuchBucket] }
  RestoreObject: { risk: reversible, repeat: safe, done: [RestoreAlreadyInProgress] }
  # It also lifts a hold.
  PutObjectLegalHold: { risk: dangerous, repeat: safe }
  # Nobody can shorten a retention in compliance mode.
  PutObjectRetention: { risk: irreversible, repeat: safe }
