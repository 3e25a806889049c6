not-secret: ["*"]
