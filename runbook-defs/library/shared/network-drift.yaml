block: network-drift
title: Compare a security group, network ACL or route table with an earlier state
# Deprecated: it keeps working for the runbooks of teams, but is no longer improved.
summary: The earlier state comes from AWS Config. Each rule becomes one line of text, which approvers read and blocks restore.
parameters:
  resource: { type: string, description: Its id }
  goodAt: { type: timestamp, description: A time at which it was correct }
  only: { type: string, description: Only rules that contain this text }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: read
    action: aws.ec2.rule-drift
    with: { resource: "${params.resource}", goodAt: "${params.goodAt}", only: "${params.only}", region: "${params.region}" }
outputs:
  recorded: steps.read.recorded
  present: steps.read.present
  lost: steps.read.lost
  added: steps.read.added
  lostInWords: translated(steps.read.lostInWords.en)
  addedInWords: translated(steps.read.addedInWords.en)
  denials: steps.read.denials
