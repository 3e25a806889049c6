not-secret: [clientToken]
changes:
  ResumeBatchLoadTask: { risk: disruptive, repeat: safe }
