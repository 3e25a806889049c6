answers-secret: [GetSensitiveDataOccurrences]
