not-secret: [emailAddress, message]
