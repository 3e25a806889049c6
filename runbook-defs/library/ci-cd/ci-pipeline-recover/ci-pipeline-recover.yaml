runbook: ci-pipeline-recover
title: Run the failed part of a pipeline again
category: ci-cd
owner: "@platform-sre"
summary: >-
  For CodePipeline and GitHub Actions. After approval, it reruns the failed part and waits for the result. What the
  pipeline deploys is not undone. For CodePipeline it reports the error, and does not retry an action that lacks
  permissions or was rejected. For GitHub it quotes the step that failed, but does not check whether a newer run has
  deployed. Fixing code, runners and expired credentials needs manual work. For a bad release that is already running, use release-rollback.
symptoms:
  - CI build or deploy pipeline failed
  - GitHub Actions workflow is flaky
  - stage of CodePipeline or CodeBuild failed
target: account
region: ${params.region}
lock: pipeline/${params.pipeline}
premise:                                  # checked again after approval; if false, the run ends
  - pipeline-still-failed: { pipeline: "${params.pipeline}", githubRun: "${params.githubRun}" }
parameters:
  pipeline: { type: string, max: 100, description: Its name in CodePipeline; for GitHub the project in tasuki.yml }
  githubRun: { type: string, default: "", pattern: "[0-9]{0,20}", description: The id of a run of GitHub Actions }
  fixed: { type: bool, default: false, description: The missing permission or credential has been fixed }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
triggers:
  - source: eventbridge
    when: alert.name == "CodePipeline Pipeline Execution State Change" && alert.detail.state == "FAILED"
    target: ${alert.account}
    with: { pipeline: "${alert.detail.pipeline}", region: "${alert.region}" }
    start: propose

preflight:
  - { id: last, run: pipeline-failure,
      with: { pipeline: "${params.pipeline}", githubRun: "${params.githubRun}" } }
  - id: unclear
    when: steps.last.unclear
    finish:
      outcome: handed-over
      message: >-
        ${steps.last.place} did not succeed (${[steps.last.error, steps.last.detail].filter(part, part != "").join(": ")}).
        Open it to see why. To recognize a job that timed out, the token must be allowed to read checks.
  - id: stopped
    when: steps.last.error == "cancelled" && !steps.last.failed
    finish: { outcome: no-action, message: "${steps.last.place} was cancelled, and no job was seen to fail or time out." }
  - when: "!steps.last.failed"
    finish: { outcome: no-action, message: "Nothing has failed in ${params.pipeline}, or it runs again already." }
  - id: log
    when: params.githubRun != ""
    action: github.failed-step
    with: { project: "${params.pipeline}", id: "${params.githubRun}" }
    evidence: The log of the failed step
    timeout: 1m
    on-failure: continue
  - set:
      fault: 'listed(steps.log.step.orValue(""), steps.last.error) + (steps.log.timedOut.orValue(false) ? " (timed_out)" : "")'
      lines: steps.log.lines.orValue([])
      unread: steps.log.unread.orValue(failure.log)

decide:
  - when: >-
      steps.last.error.matches("(?i)reject") || (!params.fixed
      && steps.last.error.matches("(?i)permission|not authorized|access ?denied|expired|could not be assumed|ConfigurationError"))
    finish:
      outcome: handed-over
      message: >-
        ${steps.last.place} has failed: ${steps.last.error}. A retry would not help. After a rejection ask who rejected it.
        Otherwise fix the role, connection or setting, and start again with fixed=true.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Run ${steps.last.place} again
      finding:
        object: ${steps.last.place}
        cause: '${steps.last.place} has failed: ${vars.fault}.'
        evidence:
          - ${vars.lines.join(" | ")}
          - '${vars.unread == "" ? "" : "Its log could not be read: " + vars.unread}'
        advice: 'Check its log: a retry only helps with a flaky test, a lost runner or an outage that is over.'
      message: >-
        ${steps.last.place} has failed: ${([vars.fault] + vars.lines).join(" | ")}. It would run the failed part once more. Check its log: a
        retry only helps with a flaky test, a lost runner or an outage that is over.

act:
  - id: again
    title: Run what has failed again
    gate: >-
      Run the failed part of ${steps.last.place} again? If it succeeds, the pipeline goes on and deploys that revision.
      Approve only if nothing newer has been deployed.
    steps:
      - id: retry
        title: Retry the failed actions of the stage
        when: params.githubRun == ""
        action: aws.call
        with: { service: codepipeline, operation: RetryStageExecution,
                params: { pipelineName: "${params.pipeline}", stageName: "${steps.last.stage}",
                          pipelineExecutionId: "${steps.last.execution}", retryMode: FAILED_ACTIONS } }
        undo: { none: The effects of a pipeline are not undone. }
      - id: rerun
        title: Rerun the failed jobs
        when: params.githubRun != ""
        action: github.workflow
        with: { op: rerun-failed, project: "${params.pipeline}", id: "${params.githubRun}" }
        undo: { none: The effects of a workflow are not undone. }

verify:                                   # at first both still show the old failure, so the end has to last
  - id: execution
    title: The execution has ended
    when: params.githubRun == ""
    action: aws.call
    with: { service: codepipeline, operation: GetPipelineExecution,
            params: { pipelineName: "${params.pipeline}", pipelineExecutionId: "${steps.last.execution}" } }
    keep: { status: result.pipelineExecution.status }
    until: '!(result.status in ["InProgress", "Stopping"])'
    status: the execution is ${result.status}
    stable: 20s
    within: 2h
  - id: workflow
    title: The run has ended
    when: params.githubRun != ""
    action: github.workflow
    with: { op: get, project: "${params.pipeline}", id: "${params.githubRun}" }
    until: result.finished
    status: the run is ${result.status}
    stable: 20s
    within: 2h
  - when: steps.execution.status.orValue("") != "Succeeded" && !steps.workflow.succeeded.orValue(false)
    finish:
      outcome: handed-over
      message: ${params.pipeline} failed again. Do not retry it; read its log.
  - finish: { outcome: done, message: "${params.pipeline} has succeeded. Note what was flaky, so that it gets fixed." }
