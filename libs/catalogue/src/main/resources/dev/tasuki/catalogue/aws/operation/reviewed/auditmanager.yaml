reads: [ValidateAssessmentReportIntegrity]
grants-access: [GetAssessmentReportUrl, GetEvidenceFileUploadUrl]
not-secret: ["*"]
