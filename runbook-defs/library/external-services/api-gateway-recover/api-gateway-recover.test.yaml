test: api-gateway-recover
given:
  params: { api: shop, steady: 5s }
  answers:
    apis: { items: [ { id: a1, name: shop }, { id: a2, name: other } ] }
    stages: { item: [ { stageName: prod, deploymentId: d3, methodSettings: { "*/*": { throttlingRateLimit: 100 } } } ] }
    deployments: { items: [ { id: d1, createdDate: now-9d }, { id: d3, createdDate: now-1h }, { id: d2, createdDate: now-3d } ] }
    httpApis: { items: [ { apiId: h1, name: cart, protocolType: HTTP }, { apiId: w1, name: chat, protocolType: WEBSOCKET } ] }
    httpStages:
      items: [ { stageName: $default, deploymentId: d3, autoDeploy: true, defaultRouteSettings: { throttlingRateLimit: 100, throttlingBurstLimit: 50 } } ]
    httpDeployments:
      items:
        - { deploymentId: d1, createdDate: now-9d, deploymentStatus: DEPLOYED }
        - { deploymentId: d2, createdDate: now-2h, deploymentStatus: FAILED }
        - { deploymentId: d3, createdDate: now-1h, deploymentStatus: DEPLOYED }
    errors: { average: 0.4 }
    refusals: {}
    requests: { max: 9000 }
    answers: { points: [ { at: now+1d } ] }
cases:
  - name: diagnose names the deployment before
    mode: diagnose
    expect: { outcome: done, ran: [], message: change the deployment from d3 to d2 }
  - name: a canary loses its traffic first
    answers: { stages: { item: [ { stageName: prod, deploymentId: d3, canarySettings: { percentTraffic: 50 } } ] } }
    responders: [ { at: change, by: hanako, approve: true } ]
    expect:
      outcome: done
      ran: [change]
      inputs: { change: { params: { patchOperations: [ { op: replace, path: /canarySettings/percentTraffic, value: "0.0" } ] } } }
  - name: a limit that is reached is doubled, until an undo
    answers: { errors: {}, refusals: { average: 0.3 }, answers: { error: denied } }
    responders: [ { at: change, by: hanako, approve: true }, { at: answers, by: taro, choose: undo, reason: no help } ]
    expect:
      inputs:
        change: { params: { patchOperations: [ { op: replace, path: /*/*/throttling/rateLimit, value: "200.0" } ] } }
        change/undo/changeBack: { params: { patchOperations: [ { op: replace, path: /*/*/throttling/rateLimit, value: "100.0" } ] } }
  - name: with several stages no deployment is guessed
    params: { stage: prod }
    answers: { stages: { item: [ { stageName: prod, deploymentId: d3 }, { stageName: test, deploymentId: d2 } ] } }
    expect: { outcome: handed-over, ran: [] }
  - name: the alarm ends before approval
    params: { alarm: errors }
    answers: { alarm-fires/alarms: [ {}, { metricAlarms: [ { stateValue: OK } ] } ] }
    responders: [ { at: change, by: hanako, approve: true } ]
    expect: { outcome: no-action, ran: [] }
  - name: an alarm names API and stage
    alert: { source: cloudwatch, name: errors, account: "111122223333",
             labels: { namespace: AWS/ApiGateway, metric: 5XXError, ApiName: shop, Stage: prod } }
    expect: { starts: { start: propose, params: { api: shop, stage: prod } } }
  - name: a stage without data is not said to have no errors
    answers: { errors: {}, requests: {} }
    expect: { outcome: handed-over, ran: [], message: CloudWatch has no data for shop/prod }
  - name: a list of APIs that was cut decides nothing
    answers: { apis: { truncated: true, items: [ { id: a1, name: shop } ] } }
    responders: [ { at: api/apis, by: hanako, choose: abort, reason: too many } ]
    expect: { outcome: aborted, ran: [] }
  - name: an HTTP API goes back to the last deployment that succeeded
    params: { api: cart }
    responders: [ { at: changeHttp, by: hanako, approve: true } ]
    expect:
      outcome: done
      ran: [changeHttp/manual, changeHttp/deploy]
      inputs: { changeHttp/deploy: { params: { deploymentId: d1 } }, answers: { metric: 5xx, dimensions: { ApiId: h1, Stage: $default } } }
      message: automatic deployments on again
  - name: an undo puts the deployment back before it deploys automatically again
    params: { api: cart }
    answers: { answers: { error: denied } }
    responders: [ { at: changeHttp, by: hanako, approve: true }, { at: answers, by: taro, choose: undo, reason: no help } ]
    expect: { undone: [changeHttp/deploy, changeHttp/manual] }
  - name: the limit of an HTTP API is doubled and keeps its burst, until an undo
    params: { api: h1 }
    answers: { errors: {}, refusals: { average: 0.3 }, answers: { error: denied } }
    responders: [ { at: changeHttp, by: hanako, approve: true }, { at: answers, by: taro, choose: undo, reason: no help } ]
    expect:
      ran: [changeHttp/raise]
      inputs:
        changeHttp/raise: { params: { defaultRouteSettings: { throttlingRateLimit: 200.0, throttlingBurstLimit: 50 } } }
        changeHttp/raise/undo/lower: { params: { defaultRouteSettings: { throttlingRateLimit: 100.0, throttlingBurstLimit: 50 } } }
  - name: a busy HTTP API with a fresh deployment and few errors is left alone
    params: { api: cart }
    answers: { errors: { average: 0.002 }, refusals: { average: 0.005 } }
    expect: { outcome: handed-over, ran: [], message: No fix applies }
  - name: a stage of quick create is not changed
    params: { api: cart }
    answers: { httpStages: { items: [ { stageName: $default, deploymentId: d3, apiGatewayManaged: true } ] } }
    expect: { outcome: handed-over, ran: [], message: quick create }
  - name: a WebSocket API is refused
    params: { api: chat }
    expect: { outcome: refused, ran: [] }
  - name: an alarm names an HTTP API by its id
    alert: { source: cloudwatch, name: errors, account: "111122223333",
             labels: { namespace: AWS/ApiGateway, metric: 5xx, ApiId: h1, Stage: $default } }
    expect: { starts: { start: propose, params: { api: h1, stage: $default } } }
