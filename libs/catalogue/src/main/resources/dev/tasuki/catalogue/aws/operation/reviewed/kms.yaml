answers-secret: [Decrypt, DeriveSharedSecret, GenerateDataKey, GenerateDataKeyPair, GenerateRandom]
grants-access: [GenerateMac, GetParametersForImport, Sign]
secret: [grantToken]
looks:
  key: { by: DescribeKey, with: { keyId: "${params.keyId}" } }
  rotations: { by: ListKeyRotations, with: { keyId: "${params.keyId}" } }
changes:
  EnableKey: { risk: dangerous, repeat: safe }
  DisableKey: { risk: dangerous, repeat: safe, undo: { by: EnableKey, with: [keyId], asked: true } }
  CancelKeyDeletion:
    risk: dangerous
    repeat: probe
    look: key
    probe:
      happened: result.keyMetadata.keyState == 'Disabled'
      not-happened: result.keyMetadata.keyState in ['PendingDeletion', 'PendingReplicaDeletion']
      answer: { keyId: "${result.keyMetadata.arn}" }
  ScheduleKeyDeletion: { risk: irreversible, repeat: safe }
  RotateKeyOnDemand:
    risk: disruptive
    repeat: probe
    look: rotations
    probe:
      # One under way is not listed, and a key has few rotations, so an empty list is no proof.
      happened: result.rotations.exists(r, r.rotationType == 'ON_DEMAND' && r.rotationDate >= since)
      answer: { keyId: "${params.keyId}" }
