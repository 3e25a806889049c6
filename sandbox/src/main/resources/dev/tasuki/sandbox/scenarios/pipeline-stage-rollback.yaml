runbook: pipeline-stage-rollback
story:
  en: CodePipeline has deployed a release that breaks the checkout.
  ja: CodePipeline がデプロイしたリリースで、決済ができなくなりました。
target: prod
aws:
  resources:
    stages:
      shop-$ROUND: { stageName: Deploy, latestExecution: { pipelineExecutionId: 22222222-2222-2222-2222-222222222222, status: Succeeded, type: STANDARD }, runs: bad }
  answers:
    - { operation: "codepipeline:GetPipelineState", resource: "stages/${request.name}", answer: { stageStates: ["${resource}"] } }
    - operation: codepipeline:ListPipelineExecutions
      answer:
        pipelineExecutionSummaries:
          - { pipelineExecutionId: 22222222-2222-2222-2222-222222222222, startTime: "${now}" }
          - { pipelineExecutionId: 11111111-1111-1111-1111-111111111111, startTime: "2026-01-05T09:00:00Z", sourceRevisions: [{ actionName: Source, revisionId: 4f2d1c0 }] }
    - operation: codepipeline:RollbackStage
      resource: stages/${request.pipelineName}
      set: { latestExecution: { pipelineExecutionId: "${uuid}", status: InProgress, type: ROLLBACK } }
      then: [{ after: 5s, set: { latestExecution: { status: Succeeded }, runs: "${request.targetPipelineExecutionId}" } }]
      answer: { pipelineExecutionId: "${uuid}" }
watch:
  stage: { resource: stages/shop-$ROUND }
params: { pipeline: shop-$ROUND, stage: Deploy }
finding: [again (4f2d1c0)]
kill-at: codepipeline:RollbackStage
recovered: ['vars.stage.runs == "11111111-1111-1111-1111-111111111111"']
