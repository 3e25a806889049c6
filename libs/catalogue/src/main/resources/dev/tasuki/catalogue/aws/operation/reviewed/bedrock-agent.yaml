reads: [ValidateFlowDefinition]
not-secret: ["*"]
changes:
  StartIngestionJob: { risk: disruptive, repeat: token }
