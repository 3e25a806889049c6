runbook: job-reroute
title: Route a background job to another queue, through Git
category: release
owner: "@platform-sre"
target: cluster
lock: job-routes
parameters:
  job: { type: name, description: The job that floods its queue }
  queue: { type: name, description: The queue that takes it }
steps:
  - set:
      branch: '"tasuki/reroute-" + uuid(run.id)'
  - id: commit
    gate: Propose to route ${params.job} to ${params.queue}?
    action: git.commit
    with:
      repository: deploy
      base: main
      branch: ${vars.branch}
      subject: Reroute ${params.job}
      edits:
        - { file: apps/store/values.yaml, op: add, field: worker.queues, value: "${params.queue}" }
        - { file: apps/store/routes.json, op: add, field: rules, before: 0, value: ["${params.job}", "${params.queue}"] }
  - id: request
    action: git.open-pull-request
    with: { repository: deploy, base: main, branch: "${vars.branch}", title: "${steps.commit.subject}" }
  - id: merge
    gate: Merge ${steps.request.url}?
    action: git.merge
    with: { repository: deploy, base: main, branch: "${vars.branch}" }
    undo: { none: Revert the pull request once the queue is empty. }
  # With Argo CD or Flux, wait for gitops.status instead.
  - id: first
    action: git.read
    with: { repository: deploy, branch: main, file: apps/store/routes.json, field: rules }
    until: result.value[0] == [params.job, params.queue]
    within: 2m
