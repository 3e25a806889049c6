test: ci-pipeline-recover
given:
  params: { pipeline: shop }
  answers:
    stages:
      stageStates:
        - { stageName: Source, latestExecution: { status: Succeeded } }
        - stageName: Build
          latestExecution: { status: Failed, pipelineExecutionId: 11111111-1111-1111-1111-111111111111 }
          actionStates: [ { actionName: Test, latestExecution: { status: Failed, errorDetails: { message: timed out } } } ]
    execution: { pipelineExecution: { status: Succeeded } }
    github: { status: failure, finished: true }
    log: { step: build / Test, lines: [connect ETIMEDOUT] }
cases:
  - name: diagnose quotes the failed step of a workflow
    mode: diagnose
    params: { githubRun: "42" }
    expect: { outcome: done, ran: [], message: "build / Test | connect ETIMEDOUT" }
  - name: a log that cannot be read does not stop the diagnosis
    mode: diagnose
    params: { githubRun: "42" }
    answers: { log: { error: denied } }
    expect: { outcome: done, ran: [], message: "has failed: failure" }
  - name: diagnose names stage, action and error
    mode: diagnose
    expect: { outcome: done, ran: [], message: "shop/Build has failed: Test, timed out" }
  - name: the stage is retried
    responders: [ { at: again, by: hanako, approve: true } ]
    expect: { outcome: done, ran: [retry], inputs: { retry: { params: { stageName: Build } } } }
  - name: a workflow that fails again is not repeated again
    params: { githubRun: "42" }
    answers: { workflow: { finished: true } }
    responders: [ { at: again, by: hanako, approve: true } ]
    expect: { outcome: handed-over, ran: [rerun] }
  - name: an undo reverts nothing
    answers: { execution: { error: denied } }
    responders:
      - { at: again, by: hanako, approve: true }
      - { at: execution, by: taro, choose: undo, reason: no help }
    expect: { ran: [retry], undone: [] }
  - name: a missing permission is not repeated
    answers:
      stages:
        stageStates:
          - { stageName: Deploy, latestExecution: { status: Failed },
              actionStates: [ { latestExecution: { status: Failed, errorDetails: { code: PermissionError } } } ] }
    expect: { outcome: handed-over, ran: [], message: fixed=true }
  - name: a run that succeeded is left alone
    params: { githubRun: "42" }
    answers: { github: { status: success, finished: true } }
    expect: { outcome: no-action, ran: [], message: Nothing has failed }
  - name: a run that someone cancelled is left alone
    params: { githubRun: "42" }
    answers: { github: { status: cancelled, finished: true }, cancelled: { timedOut: false } }
    expect: { outcome: no-action, ran: [], message: was cancelled }
  - name: a job that timed out has failed, although GitHub calls it cancelled
    params: { githubRun: "42" }
    answers:
      github: { status: cancelled, finished: true }
      cancelled: { step: build / Test, timedOut: true }
      workflow: { finished: true, succeeded: true }
    responders: [ { at: again, by: hanako, approve: true } ]
    expect: { outcome: done, ran: [rerun] }
  - name: a cancellation whose reason cannot be read is handed over
    params: { githubRun: "42" }
    answers: { github: { status: cancelled, finished: true }, cancelled: { unread: Resource not accessible } }
    expect: { outcome: handed-over, ran: [], message: "cancelled: Resource not accessible" }
  - name: a workflow that could not start is handed over
    params: { githubRun: "42" }
    answers: { github: { status: startup_failure, finished: true } }
    expect: { outcome: handed-over, ran: [], message: startup_failure }
  - name: someone reruns it before approval
    params: { githubRun: "42" }
    answers: { pipeline-still-failed/last/github: [ { status: failure }, { status: in_progress } ] }
    responders: [ { at: again, by: hanako, approve: true } ]
    expect: { outcome: no-action, ran: [] }
  - name: CodePipeline names the pipeline
    alert: { source: eventbridge, name: CodePipeline Pipeline Execution State Change, account: "111122223333",
             detail: { state: FAILED, pipeline: shop } }
    expect: { starts: { start: propose, params: { pipeline: shop } } }
