block: cost-call-planned
title: Ask, mark a cost anomaly as planned, and end the run
parameters:
  anomaly: { type: string, description: Its id }
  payer: { type: string, description: The account that has the cost monitor }
  dollars: { type: int, description: What it has cost more than expected }
  day: { type: string, description: When it began }
steps:
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      message: ${params.dollars} USD more than expected since ${params.day}. It would mark that as planned. Look at whether the budget allows it.
  - id: feedback
    title: Mark the anomaly as planned
    target: ${params.payer}
    gate: Mark the ${params.dollars} USD more since ${params.day} as planned? Tasuki then stops nothing for this anomaly.
    action: aws.call
    with: { service: ce, operation: ProvideAnomalyFeedback, region: us-east-1,
            params: { anomalyId: "${params.anomaly}", feedback: PLANNED_ACTIVITY } }
    undo: { none: AWS cannot clear an assessment. Give another in Cost Explorer. }
  - id: marked
    finish: { outcome: done, message: "The anomaly is marked as planned. Raise the budget, if the cost goes on." }
