runbook: cost-commitment-review
title: Review expiring or unused Savings Plans and Reserved Instances
category: cost-and-quota
owner: "@platform-sre"
summary: >-
  Start it in the account that owns the commitments. Reports their utilization over 30 days, which ones expire soon or have
  just expired, and what AWS recommends. You renew them or let them expire: Tasuki buys nothing. It checks that a renewal
  exists and, after a second user approves, tags them with the decision so that nobody is asked again. Cost Explorer charges
  for each request. Reservations for services other than EC2, exchanges and sales need manual work.
symptoms: [Savings Plan expires, Reserved Instances (RI) have ended and On-Demand cost rises, commitment has a low utilization]
target: account
region: ${params.region}
lock: commitments
premise:                                  # checked again after approval; if false, the run ends
  - commitment-undecided: { within: "${params.within}" }
parameters:
  within: { type: duration, default: 30d, min: 1d, max: 365d, description: Review commitments that expire within this time }
  region: { type: string, default: "", max: 30, description: Of Reserved Instances; empty for the target's region }
triggers:
  - source: eventbridge
    when: >-
      alert.name in ["Savings Plans State Change Alert", "Savings Plans State Change"]
      && alert.detail.?nextState.orValue(alert.detail.?currentState.orValue("")) == "retired"
    target: ${alert.account}
    start: propose

preflight:
  - { id: it, run: commitment-state, with: { within: "${params.within}" } }
  - set: { from: 'string(run.started - duration("720h")).substring(0, 10)', to: "string(run.started).substring(0, 10)" }
  - on-failure: continue                  # Cost Explorer refuses where there is no such commitment
    steps:
      - id: planUse
        action: aws.call
        with: { service: ce, operation: GetSavingsPlansUtilization, region: us-east-1,
                params: { timePeriod: { start: "${vars.from}", end: "${vars.to}" } } }
        keep: { percent: 'result.total.utilization.utilizationPercentage.split(".")[0]' }
        evidence: The use of Savings Plans in 30 days
      - id: reservedUse
        action: aws.call
        with: { service: ce, operation: GetReservationUtilization, region: us-east-1,
                params: { timePeriod: { start: "${vars.from}", end: "${vars.to}" } } }
        keep: { percent: 'result.total.purchasedHours in ["", "0"] ? "" : result.total.utilizationPercentage.split(".")[0]' }
      - id: advice
        action: aws.call
        with: { service: ce, operation: GetSavingsPlansPurchaseRecommendation, region: us-east-1,
                params: { savingsPlansType: COMPUTE_SP, termInYears: ONE_YEAR, paymentOption: NO_UPFRONT, lookbackPeriodInDays: THIRTY_DAYS } }
        keep: { hourly: result.savingsPlansPurchaseRecommendation.savingsPlansPurchaseRecommendationSummary.hourlyCommitmentToPurchase }

decide:
  - set:
      plans: steps.planUse.percent.orValue("")
      reserved: steps.reservedUse.percent.orValue("")
      hourly: steps.advice.hourly.orValue("")
  - id: finding
    when: run.mode == "diagnose" || size(steps.it.ending) == 0
    finish:
      outcome: done
      message: >-
        Ending and undecided: ${listed(steps.it.ending, "none")}. Percent used in 30 days: Savings Plans ${listed(vars.plans, "unknown")},
        Reserved Instances ${listed(vars.reserved, "unknown")}. USD an hour that AWS recommends on top: ${listed(vars.hourly, "unknown")}.
        If little was used, check what has moved to Spot, another family or another region before you renew.

act:
  - id: decision
    ask:
      who: ["@owner"]
      text: >-
        These end: ${steps.it.ending.join(", ")}. Percent used in 30 days: Savings Plans ${listed(vars.plans, "unknown")}, Reserved
        Instances ${listed(vars.reserved, "unknown")}. Buy or queue their renewals in the AWS console, or let them expire. A
        purchase commits you for one or three years.
      fields:
        choice: { type: string, choices: [renewed, let-end], description: The action that you took }
        proof: { type: string, max: 300, description: A ticket or URL with the reasons }
      within: 7d
  - { id: after, run: commitment-state, with: { within: "${params.within}" } }
  - id: bought
    assert: steps.decision.choice != "renewed" || steps.after.fresh > 0
    message: This account has no commitment that is queued or was bought in the last week. Check the purchase, and start again.
  - id: record
    gate: >-
      ${steps.decision.by} says "${steps.decision.choice}" (${steps.decision.proof}) of ${steps.it.ending.join(", ")}. Tag them
      with this decision? Nobody is asked about them again, and uncovered usage is then billed at On-Demand prices.
    steps:
      - id: eachPlan
        foreach: { in: steps.it.plans, as: arn }
        steps:
          - id: tagPlan
            title: Tag the Savings Plan
            action: aws.call
            with: { service: savingsplans, operation: TagResource, region: us-east-1,
                    params: { resourceArn: "${arn}", tags: { "tasuki:decided": "${steps.decision.choice}" } } }
            undo:
              - id: untagPlan
                title: Remove the tag of the Savings Plan
                action: aws.call
                with: { service: savingsplans, operation: UntagResource, region: us-east-1,
                        params: { resourceArn: "${arn}", tagKeys: ["tasuki:decided"] } }
      - id: tagReserved
        title: Tag the Reserved Instances
        when: size(steps.it.reserved) > 0
        action: aws.call
        with: { service: ec2, operation: CreateTags,
                params: { resources: "${steps.it.reserved}", tags: [{ key: "tasuki:decided", value: "${steps.decision.choice}" }] } }
        undo:
          - id: untagReserved
            title: Remove the tag of the Reserved Instances
            action: aws.call
            with: { service: ec2, operation: DeleteTags,
                    params: { resources: "${steps.it.reserved}", tags: [{ key: "tasuki:decided" }] } }

verify:
  - { id: recorded, run: commitment-state, with: { within: "${params.within}" } }
  - id: decided
    finish:
      outcome: done
      message: >-
        Recorded as ${steps.decision.choice}: ${steps.it.ending.join(", ")}. AWS still shows as undecided: ${listed(steps.recorded.ending, "none")}.
