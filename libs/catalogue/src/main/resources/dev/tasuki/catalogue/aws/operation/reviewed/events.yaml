reads: [TestEventPattern]
secret: [HttpParameters.headerParameters, HttpParameters.queryStringParameters]
looks:
  rule: { by: DescribeRule, with: { name: "${params.name}", eventBusName: "${params.?eventBusName}" } }
  replay: { by: DescribeReplay, with: { replayName: "${params.replayName}" }, absent: [ResourceNotFoundException] }
changes:
  EnableRule:
    risk: disruptive
    repeat: safe
    undo: { by: DisableRule, with: [name, eventBusName], asked: true }
    look: rule
    facts: { pattern: result.eventPattern, schedule: result.scheduleExpression }
  DisableRule:
    risk: disruptive
    repeat: safe
    undo: { by: EnableRule, with: [name, eventBusName], asked: true }
  PutTargets: { risk: disruptive, repeat: safe }
  RemoveTargets: { risk: disruptive, repeat: safe }
  StartReplay:
    risk: dangerous
    repeat: probe
    look: replay
    probe:
      happened: result.eventSourceArn == params.eventSourceArn && result.replayStartTime >= since
      not-happened: result.replayName == ''
      answer: { replayArn: "${result.replayArn}", state: "${result.state}" }
  CancelReplay: { risk: disruptive, repeat: safe }
