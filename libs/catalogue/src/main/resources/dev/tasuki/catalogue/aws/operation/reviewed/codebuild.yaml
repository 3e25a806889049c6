not-secret: [nextToken, idempotencyToken]
secret:
  - EnvironmentVariable.value
  - ExportedEnvironmentVariable.value
  - Webhook.secret
  - Webhook.payloadUrl
  - SourceAuth.resource
grants-access: [StartSandboxConnection]
changes:
  # AWS remembers its token for five minutes only.
  RetryBuild: { risk: disruptive, repeat: ask }
