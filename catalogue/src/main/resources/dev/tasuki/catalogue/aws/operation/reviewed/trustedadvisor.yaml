not-secret: [updateReason]
