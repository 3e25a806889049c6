not-secret: ["*"]
secret: ["*EnvironmentVariable.value", headerParameters, queryStringParameters, inputTemplate, sqls]
changes:
  StartPipe: { risk: disruptive, repeat: safe }
  StopPipe: { risk: disruptive, repeat: safe }
