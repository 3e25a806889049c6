runbook: flag-off
title: Switch a feature off
category: release
owner: "@sre"
target: cluster
region: ap-northeast-1
lock: flags
parameters:
  flag: { type: name, description: The flag., default: checkout }
premise:
  - flag-is-on: { flag: "${params.flag}" }
steps:
  - id: switch
    gate: Switch ${params.flag} off?
    action: flags.set
    with: { flag: "${params.flag}", percent: 0 }
  - { id: seen, run: flag-wait, with: { flag: "${params.flag}" } }
  - finish: { outcome: done, message: "It was at ${steps.switch.previous}." }
