block: http-stage-change
title: Change the deployment or the rate limit of an HTTP API's stage
region: ${params.region}
parameters:
  api: { type: string, description: Its id }
  stage: { type: string, description: Its name }
  rollback: { type: bool, description: The values are deployments; otherwise rate limits }
  from: { type: string, description: The present value }
  to: { type: string, description: The new value }
  autoDeploy: { type: bool, description: The stage deploys automatically }
  burst: { type: int, description: The burst limit to keep }
  detailedMetrics: { type: bool, description: The setting for detailed metrics to keep }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: manual
    title: Switch automatic deployments off
    when: params.rollback && params.autoDeploy    # AWS accepts no deployment while they are on
    action: aws.call
    with: { service: apigatewayv2, operation: UpdateStage,
            params: { apiId: "${params.api}", stageName: "${params.stage}", autoDeploy: false } }
    undo:
      - id: automatic
        title: Switch automatic deployments on again
        action: aws.call
        with: { service: apigatewayv2, operation: UpdateStage,
                params: { apiId: "${params.api}", stageName: "${params.stage}", autoDeploy: true } }
  - id: deploy
    title: Roll the deployment back
    when: params.rollback
    action: aws.call
    with: { service: apigatewayv2, operation: UpdateStage,
            params: { apiId: "${params.api}", stageName: "${params.stage}", deploymentId: "${params.to}" } }
    undo:
      - id: redeploy
        title: Put the newer deployment back
        action: aws.call
        with: { service: apigatewayv2, operation: UpdateStage,
                params: { apiId: "${params.api}", stageName: "${params.stage}", deploymentId: "${params.from}" } }
  - id: raise
    title: Raise the rate limit
    when: "!params.rollback"
    action: aws.call
    with: { service: apigatewayv2, operation: UpdateStage,
            params: { apiId: "${params.api}", stageName: "${params.stage}", defaultRouteSettings: { throttlingRateLimit: "${double(params.to)}",
                      throttlingBurstLimit: "${optional.ofNonZeroValue(params.burst)}", detailedMetricsEnabled: "${params.detailedMetrics}" } } }
    undo:
      - id: lower
        title: Set the rate limit back
        action: aws.call
        with: { service: apigatewayv2, operation: UpdateStage,
                params: { apiId: "${params.api}", stageName: "${params.stage}", defaultRouteSettings: { throttlingRateLimit: "${double(params.from)}",
                          throttlingBurstLimit: "${optional.ofNonZeroValue(params.burst)}", detailedMetricsEnabled: "${params.detailedMetrics}" } } }
