secret:
  - ApiKey.value
  - CreateApiKeyRequest.value
  - UsagePlanKey.value
  - ImportApiKeysRequest.body
  - Stage.variables
  # The fixed headers that a back end gets, such as its key.
  - Integration.requestParameters
  - "TestInvoke*Response.log"
  - TestInvokeMethodResponse.headers
  - TestInvokeMethodResponse.multiValueHeaders
  - CanarySettings.stageVariableOverrides
looks:
  stage: { by: GetStage, with: { restApiId: "${params.restApiId}", stageName: "${params.stageName}" } }
changes:
  UpdateStage:
    risk: disruptive
    repeat: safe
    look: stage
    facts: { deployment: result.deploymentId }
    after:
      deployment: params.patchOperations.filter(p, p.path == '/deploymentId').map(p, p.value).join('')
  UpdateUsagePlan: { risk: disruptive, repeat: safe }
  FlushStageCache: { risk: disruptive, repeat: safe, no-undo: A cache fills again by itself. }
  CreateDeployment: { risk: disruptive, repeat: ask }
  # It really calls the back end.
  TestInvokeMethod: { risk: disruptive, repeat: ask }
