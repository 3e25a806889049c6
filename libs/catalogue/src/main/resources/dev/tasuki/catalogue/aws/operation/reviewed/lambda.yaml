not-secret: [InvocationRequest.payload, errorType, message]
secret: [FunctionCodeLocation.location, LayerVersionContentOutput.location, logResult]
looks:
  alias: { by: GetAlias, with: { functionName: "${params.functionName}", name: "${params.name}" } }
changes:
  UpdateAlias:
    risk: disruptive
    repeat: safe
    look: alias
    facts: { version: result.functionVersion }
    after: { version: params.functionVersion }
  UpdateFunctionConfiguration: { risk: disruptive, repeat: safe }
  PutFunctionConcurrency: { risk: disruptive, repeat: safe }
  DeleteFunctionConcurrency: { risk: disruptive, repeat: safe }
  UpdateEventSourceMapping: { risk: disruptive, repeat: safe }
  DeleteFunction: { risk: irreversible, repeat: safe, done: [ResourceNotFoundException] }
