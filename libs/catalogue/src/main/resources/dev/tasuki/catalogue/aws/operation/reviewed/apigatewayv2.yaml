reads: [ExportApi]
secret: [Stage.stageVariables, "*Response.stageVariables", Integration.requestParameters, "*IntegrationResult.requestParameters"]
looks:
  stage: { by: GetStage, with: { apiId: "${params.apiId}", stageName: "${params.stageName}" } }
changes:
  UpdateStage:
    risk: disruptive
    repeat: safe
    look: stage
    facts: { deployment: result.deploymentId }
    after: { deployment: params.deploymentId }
  CreateDeployment: { risk: disruptive, repeat: ask }
