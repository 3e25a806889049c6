grants-access: [GetJobDetails, GetThirdPartyJobDetails, PollForJobs]
secret:
  - EnvironmentVariable.value
  - ActionExecutionOutput.outputVariables
  - ListWebhookItem.url
  - resolvedConfiguration
  - ActionExecutionInput.configuration
  - ActionDeclaration.configuration
changes:
  RollbackStage: { risk: disruptive, repeat: ask }
  RetryStageExecution: { risk: disruptive, repeat: ask }
  StopPipelineExecution: { risk: disruptive, repeat: safe, done: [DuplicatedStopRequestException] }
