runbook: pipeline-stage-rollback
title: Roll a stage of CodePipeline back
category: ci-cd
owner: "@platform-sre"
summary: >-
  After approval, reruns one stage with the artifacts and variables of the previous execution that succeeded in it. This
  is never undone: going forward again is a new release. It does not check for migrated data or the health of the
  application. It does not stop the pipeline, so the next commit deploys the bad change again unless you revert it.
symptoms: [CodePipeline deployed a bad release, deploy stage has to go back]
target: account
region: ${params.region}
max-duration: 2h
lock: pipeline/${params.pipeline}
premise:                                  # checked again after approval; if false, the run ends
  - stage-unchanged: { pipeline: "${params.pipeline}", stage: "${params.stage}", named: "${params.toExecution.hasValue()}" }
parameters:
  pipeline: { type: string, pattern: "[A-Za-z0-9.@_-]{1,100}", description: Its name }
  stage: { type: string, pattern: "[A-Za-z0-9.@_-]{1,100}", description: The stage that deploys }
  toExecution: { type: string, optional: true, pattern: "[-0-9a-f]{36}", description: The execution to go back to; otherwise the one before }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }

preflight:
  - { id: stage, run: stage-state, with: { pipeline: "${params.pipeline}", stage: "${params.stage}" } }
  - id: history
    title: Which executions succeeded in ${params.stage}?
    action: aws.call
    with:
      service: codepipeline
      operation: ListPipelineExecutions
      limit: 50
      params: { pipelineName: "${params.pipeline}", filter: { succeededInStage: { stageName: "${params.stage}" } } }
    keep:                                 # the newest first; an earlier rollback stands for the execution that it went to
      earlier: >-
        result.pipelineExecutionSummaries.filter(e, e.pipelineExecutionId != steps.stage.execution)
        .map(e, {"id": e.executionType == "ROLLBACK" ? e.rollbackMetadata.rollbackTargetPipelineExecutionId : e.pipelineExecutionId,
        "at": string(e.startTime), "commits": e.sourceRevisions.map(r, r.revisionId).join(", ")})

      cut: result.truncated
decide:
  - id: already
    when: steps.stage.rolledBack && !params.toExecution.hasValue()
    finish: { outcome: no-action, message: '${params.stage} has been rolled back already. To go further back, specify "toExecution".' }
  - id: idle
    assert: '!(steps.stage.status in ["InProgress", "Stopping"])'
    message: ${params.stage} still runs the execution ${steps.stage.execution}. Wait, or stop it.
  - set: { found: "steps.history.earlier.filter(e, e.id == params.toExecution.orValue(e.id))" }
  - id: known
    assert: size(vars.found) > 0
    message: >-
      ${steps.history.cut ? "Only the last 50 executions were read. None of them" : "No earlier execution"} succeeded in ${params.stage},
      or not the one that you specified.
  - set: { to: "vars.found[0]" }
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Roll back the stage ${params.stage}
      message: >-
        ${params.stage} last ran the execution ${steps.stage.execution}, which ${steps.stage.status == "Succeeded" ? "succeeded" : "did not
        succeed"}. It would deploy ${vars.to.id} of ${vars.to.at} again (${listed(vars.to.commits, "no source revision is recorded")}).
        Check whether the release has migrated data. CodePipeline refuses if the pipeline was edited since.

protect:
  - id: before
    action: aws.call
    with: { service: codepipeline, operation: GetPipelineState, params: { name: "${params.pipeline}" } }
    evidence: The pipeline before the rollback
    keep: { version: result.pipelineVersion }
    on-failure: continue                  # an installation may have no store for evidence

act:
  - id: back                              # if the answer is lost, a responder is asked, so that it never deploys twice
    title: Roll ${params.stage} back
    gate: >-
      Roll ${params.stage} of ${params.pipeline} back to the execution ${vars.to.id} of ${vars.to.at}
      (${listed(vars.to.commits, "no source revision is recorded")})? Every action of the stage runs again.
      Data that the release has migrated stays as it is.
    guards:
      - stage-unchanged: { pipeline: "${params.pipeline}", stage: "${params.stage}", named: true,
                           execution: "${steps.stage.execution}" }
    action: aws.call
    with:
      service: codepipeline
      operation: RollbackStage
      params: { pipelineName: "${params.pipeline}", stageName: "${params.stage}", targetPipelineExecutionId: "${vars.to.id}" }
    undo: { none: Going forward again is a new release. }

verify:
  - id: deployed
    title: The rollback succeeds
    action: aws.call
    with: { service: codepipeline, operation: GetPipelineState, params: { name: "${params.pipeline}" } }
    keep:
      status: >-
        result.stageStates.filter(s, s.stageName == params.stage && s.latestExecution.type == "ROLLBACK"
        && s.latestExecution.pipelineExecutionId != steps.stage.execution).map(s, s.latestExecution.status).join("")
    until: result.status == "Succeeded"
    status: the rollback is ${listed(result.status, "not listed yet")}
    give-up:
      when: result.status in ["Failed", "Stopped", "Cancelled"]
      message: The rollback did not succeed. Check the failed action, and retry the stage in CodePipeline.
    every: 10s
    within: 1h
  - id: rolledBack
    finish:
      outcome: done
      message: ${params.stage} runs ${vars.to.id} again. Check the application, and revert the change before the next commit.
