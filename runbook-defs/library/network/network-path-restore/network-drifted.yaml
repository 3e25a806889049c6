guard: network-drifted
title: The rules to restore still differ from their earlier state
parameters:
  resource: { type: string, description: "A security group, network ACL or route table" }
  goodAt: { type: timestamp, description: A time at which it was correct }
  only: { type: string, description: Only rules that contain this text }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: drift
    action: aws.ec2.rule-drift
    with: { resource: "${params.resource}", goodAt: "${params.goodAt}", only: "${params.only}", region: "${params.region}" }
  - assert: size(steps.drift.lost + steps.drift.denials) > 0 || !steps.drift.recorded
    message: ${params.resource} has its rules back.
