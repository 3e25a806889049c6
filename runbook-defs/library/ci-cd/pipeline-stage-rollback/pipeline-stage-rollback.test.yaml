test: pipeline-stage-rollback
given:
  params: { pipeline: shop, stage: Deploy }
  answers:
    stages: { stageStates: [{ stageName: Build }, { stageName: Deploy, latestExecution: { pipelineExecutionId: bad, status: Succeeded } }] }
    history:
      pipelineExecutionSummaries:
        - { pipelineExecutionId: bad }
        - { pipelineExecutionId: undid, executionType: ROLLBACK, sourceRevisions: [{ revisionId: 4f2d1c0 }],
            rollbackMetadata: { rollbackTargetPipelineExecutionId: 11111111-1111-1111-1111-111111111111 } }
        - { pipelineExecutionId: older-bad }
    before: {}
    deployed: { stageStates: [{ stageName: Deploy, latestExecution: { pipelineExecutionId: r1, type: ROLLBACK, status: Succeeded } }] }
  responders: [{ at: back, by: hanako, approve: true }]
cases:
  - name: diagnose names the commit that it would deploy
    mode: diagnose
    responders: []
    expect: { outcome: done, ran: [], message: again (4f2d1c0) }
  - name: the stage goes back to what ran before, and not to a release that was rolled back
    expect: { outcome: done, ran: [back], inputs: { back: { params: { targetPipelineExecutionId: 11111111-1111-1111-1111-111111111111 } } } }
  - name: a rollback that fails holds the run, and an undo deploys nothing
    answers:
      deployed: { stageStates: [{ stageName: Deploy, latestExecution: { pipelineExecutionId: r1, type: ROLLBACK, status: Failed } }] }
    more-responders: [{ at: deployed, by: taro, choose: undo, reason: by hand }]
    expect: { outcome: failed, ran: [back], undone: [] }
  - name: a fix that was deployed meanwhile is not rolled back
    answers:
      stage-unchanged/latest/stages: { stageStates: [{ stageName: Deploy, latestExecution: { pipelineExecutionId: fix } }] }
    more-responders: [{ at: back, by: taro, choose: abort, reason: a fix is out }]
    expect: { outcome: aborted, ran: [] }
  - name: someone rolls it back before approval
    answers:
      stage-unchanged/latest/stages:
        - { stageStates: [{ stageName: Deploy, latestExecution: { pipelineExecutionId: bad } }] }
        - { stageStates: [{ stageName: Deploy, latestExecution: { type: ROLLBACK, status: Succeeded } }] }
    expect: { outcome: no-action, ran: [] }
  - name: a rollback is not rolled back to the bad release
    answers: { stages: { stageStates: [{ stageName: Deploy, latestExecution: { type: ROLLBACK, status: Succeeded } }] } }
    responders: []
    expect: { outcome: no-action, ran: [], message: toExecution }
