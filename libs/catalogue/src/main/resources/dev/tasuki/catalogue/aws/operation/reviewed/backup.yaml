reads: [ExportBackupPlanTemplate]
not-secret: ["*Tags", tags, tagKeyList, metadata, restoreMetadata, restoreMetadataOverrides, requesterComment]
changes:
  StartBackupJob:
    risk: reversible
    repeat: token
    no-undo: A backup harms nothing; it goes with its retention.
  # It can write into a bucket or file system that is in use.
  StartRestoreJob: { risk: dangerous, repeat: token }
  PutRestoreValidationResult: { risk: reversible, repeat: safe }
