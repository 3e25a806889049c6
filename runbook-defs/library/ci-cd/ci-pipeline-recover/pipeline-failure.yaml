block: pipeline-failure
title: Find what failed in a pipeline
parameters:
  pipeline: { type: string, description: Its name or project }
  githubRun: { type: string, description: The id of a run of GitHub Actions; empty for CodePipeline }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: stages                            # each shows its latest execution, so an older one is never repeated
    when: params.githubRun == ""
    action: aws.call
    with: { service: codepipeline, operation: GetPipelineState, region: "${params.region}",
            params: { name: "${params.pipeline}" } }
    evidence: The stages of the pipeline
    keep:
      first: >-
        result.stageStates.filter(s, s.latestExecution.status == "Failed").map(s, [s.stageName,
        s.latestExecution.pipelineExecutionId, s.actionStates.filter(a, a.latestExecution.status == "Failed").map(a,
        [a.actionName, a.latestExecution.errorDetails.code, a.latestExecution.errorDetails.message, a.latestExecution.summary]
        .filter(part, part != "").join(", ")).join("; ")])[?0].orValue(["", "", ""])
  - id: github
    when: params.githubRun != ""
    action: github.workflow
    with: { op: get, project: "${params.pipeline}", id: "${params.githubRun}" }
    evidence: The run of GitHub Actions
  - id: cancelled                         # GitHub reports a job that timed out as cancelled
    title: Did a job time out?
    when: steps.github.status.orValue("") == "cancelled"
    action: github.failed-step
    with: { project: "${params.pipeline}", id: "${params.githubRun}" }
  - set:
      first: >-
        steps.stages.first.orValue(["", "", steps.cancelled.timedOut.orValue(false) ? "timed_out" : steps.github.status.orValue("")])
outputs:
  failed: vars.first[0] != "" || vars.first[2] in ["failure", "timed_out"]
  unclear: >-                             # it ended badly, and nothing shows that a rerun is wanted
    vars.first[2] in ["startup_failure", "action_required", "stale"]
    || vars.first[2] == "cancelled" && steps.cancelled.step.orValue("") + steps.cancelled.unread.orValue("") != ""
  detail: listed(steps.cancelled.step.orValue(""), steps.cancelled.unread.orValue(""))
  place: steps.github.url.orValue(params.pipeline + "/" + vars.first[0])
  stage: vars.first[0]
  execution: vars.first[1]
  error: vars.first[2].substring(0, min([size(vars.first[2]), 500]))
