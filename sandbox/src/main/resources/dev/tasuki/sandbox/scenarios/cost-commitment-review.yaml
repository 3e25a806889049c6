runbook: cost-commitment-review
story:
  en: A Savings Plan ends today, and only 61 % of it was used.
  ja: Savings Plan が本日終了します。使用率は 61 % でした。
target: prod
aws:                                      # moto has no Savings Plans
  resources:
    plans:
      compute: { savingsPlanArn: "arn:aws:savingsplans::123456789012:savingsplan/$ROUND", tags: {} }
  answers:
    - operation: savingsplans:DescribeSavingsPlans
      resource: plans/compute
      answer:
        savingsPlans:
          - { savingsPlanArn: "${resource.savingsPlanArn}", state: active, savingsPlanType: Compute, commitment: "12.5", currency: USD,
              start: "2020-01-01T00:00:00.000Z", end: "${now}", tags: "${resource.tags}" }
    - { operation: "savingsplans:TagResource", resource: plans/compute, set: { tags: "${request.tags}" }, answer: {} }
    - { operation: "savingsplans:UntagResource", resource: plans/compute, set: { tags: { "tasuki:decided": null } }, answer: {} }
    - { operation: "ec2:DescribeReservedInstances", answer: {} }
    - { operation: "ce:GetSavingsPlansUtilization", answer: { Total: { Utilization: { UtilizationPercentage: "61.25" } } } }
    - { operation: "ce:GetReservationUtilization", answer: { UtilizationsByTime: [], Total: { PurchasedHours: "0" } } }
    - { operation: "ce:GetSavingsPlansPurchaseRecommendation", answer: {} }
watch:
  plan: { resource: plans/compute }
alert:
  source: eventbridge
  name: Savings Plans State Change Alert
  account: "123456789012"
  region: us-east-1
  detail: { currentState: active, nextState: retired, savingsPlanId: "$ROUND" }
finding: [Compute Savings Plan 12.5 USD/h, Savings Plans 61]
forms: { decision: { choice: let-end, proof: FIN-7 } }
repeats: ["savingsplans:TagResource"]
recovered: ['vars.plan.tags["tasuki:decided"] == "let-end"']
undo:
  at: savingsplans:TagResource
  restores: [vars.plan.tags]
