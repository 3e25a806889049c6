grants-access: [GetCaseAttachmentDownloadUrl, GetCaseAttachmentUploadUrl]
not-secret: ["*"]
changes:
  CreateCase: { risk: reversible, repeat: token }
