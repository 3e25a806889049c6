not-secret: ["*"]
secret: [domainSigningPrivateKey, ExportDestination.s3Url, failedRecordsS3Url]
