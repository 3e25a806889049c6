not-secret: ["*"]
secret: [otp]
