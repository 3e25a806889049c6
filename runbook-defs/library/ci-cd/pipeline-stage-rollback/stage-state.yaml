block: stage-state
title: Read the latest execution of a CodePipeline stage
parameters:
  pipeline: { type: string, description: Its name }
  stage: { type: string, description: Name of the stage }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: stages
    action: aws.call
    with: { service: codepipeline, operation: GetPipelineState, region: "${params.region}", params: { name: "${params.pipeline}" } }
    keep:
      names: result.stageStates.map(s, s.stageName)
      latest: result.stageStates.filter(s, s.stageName == params.stage).map(s, s.latestExecution)
  - id: named
    assert: size(steps.stages.latest) == 1
    message: '${params.pipeline} has no stage "${params.stage}". It has ${listed(steps.stages.names, "none")}.'
outputs:
  execution: steps.stages.latest[0].pipelineExecutionId
  status: steps.stages.latest[0].status
  rolledBack: steps.stages.latest[0].type == "ROLLBACK" && steps.stages.latest[0].status == "Succeeded"
