guard: ec2-impaired
title: The instance still fails a check, or its host is to be retired
parameters:
  instance: { type: string, description: Its id }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - { id: checks, run: ec2-checks, with: { instance: "${params.instance}", region: "${params.region}" } }
  - assert: steps.checks.system || steps.checks.host
    message: ${params.instance} is ${steps.checks.phase} and fails no check any more.
