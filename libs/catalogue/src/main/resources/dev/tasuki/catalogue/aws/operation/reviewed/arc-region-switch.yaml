looks:
  executions: { by: ListPlanExecutions, with: { planArn: "${params.planArn}" } }
changes:
  StartPlanExecution:
    risk: dangerous
    repeat: probe
    look: executions
    probe:
      happened: "result.items.exists_one(e, e.startTime >= since && e.executionAction == params.action && e.executionRegion == params.targetRegion)"
      # A second execution would switch twice, so an empty list is no proof.
      answer: { executionId: "${result.items.filter(e, e.startTime >= since && e.executionAction == params.action && e.executionRegion == params.targetRegion)[0].executionId}" }
