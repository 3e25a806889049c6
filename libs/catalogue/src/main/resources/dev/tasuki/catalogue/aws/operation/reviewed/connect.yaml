grants-access: [CreateParticipant, GetFederationToken, StartAttachedFileUpload]
not-secret: [description, displayName, instanceAlias, name, segmentAttributes]
secret: [participantToken, DownloadUrlMetadata.url]
