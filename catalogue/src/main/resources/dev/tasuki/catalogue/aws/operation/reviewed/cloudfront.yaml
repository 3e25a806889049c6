not-secret: [comment]
