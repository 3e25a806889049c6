block: cost-call-planned
title: Mark a cost anomaly as planned after approval, and end the run
parameters:
  anomaly: { type: string, description: Its id }
  payer: { type: string, description: The account that has the cost monitor }
  dollars: { type: int, description: The cost above the expected amount }
  day: { type: string, description: When it began }
steps:
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      message: ${params.dollars} USD more than expected since ${params.day}. It would mark that as planned. Check whether the budget allows it.
  - id: feedback
    title: Mark the anomaly as planned
    target: ${params.payer}
    gate: Mark the ${params.dollars} USD more since ${params.day} as planned? Tasuki then stops nothing for this anomaly.
    action: aws.call
    with: { service: ce, operation: ProvideAnomalyFeedback, region: us-east-1,
            params: { anomalyId: "${params.anomaly}", feedback: PLANNED_ACTIVITY } }
    undo: { none: AWS cannot clear an assessment. Submit a new one in Cost Explorer. }
  - id: marked
    finish: { outcome: done, message: "The anomaly is marked as planned. Raise the budget if the cost continues." }
