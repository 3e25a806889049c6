runbook: ci-pipeline-recover
story:
  en: A build has timed out while a registry was away, and an urgent fix waits behind it.
  ja: レジストリの障害中にビルドがタイムアウトし、緊急の修正が止まっています。
aws:                                      # no pipeline runs in moto
  resources:
    pipelines:
      shop: { Status: Failed }
  answers:
    - operation: codepipeline:GetPipelineState
      resource: pipelines/shop
      answer:
        stageStates:
          - stageName: Build
            latestExecution: { status: "${resource.Status}", pipelineExecutionId: 11111111-1111-1111-1111-111111111111 }
            actionStates: [{ actionName: Image, latestExecution: { status: "${resource.Status}", errorDetails: { message: timed out } } }]
    - { operation: "codepipeline:RetryStageExecution", resource: pipelines/shop, set: { Status: Succeeded }, answer: {} }
    - { operation: "codepipeline:GetPipelineExecution", resource: pipelines/shop, answer: { pipelineExecution: { status: "${resource.Status}" } } }
watch:
  pipeline: { resource: pipelines/shop }
alert:
  source: eventbridge
  name: CodePipeline Pipeline Execution State Change
  account: "123456789012"
  labels: { source: aws.codepipeline }
  detail: { state: FAILED, pipeline: shop-$ROUND }
finding: ["Build has failed: Image, timed out"]
kill-at: codepipeline:RetryStageExecution
recovered: ['vars.pipeline.Status == "Succeeded"']
