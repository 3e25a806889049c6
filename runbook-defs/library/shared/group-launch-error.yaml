block: group-launch-error
title: Find why the last launch of a group failed
parameters:
  group: { type: string, description: Its name }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: launch
    action: aws.autoscaling.launch-failure
    with: { group: "${params.group}", region: "${params.region}" }
    evidence: The result of the group's last launch
outputs:
  error: steps.launch.error
  cause: steps.launch.cause
  advice: '{"en": steps.launch.advice.en, "ja": steps.launch.advice.ja}'
