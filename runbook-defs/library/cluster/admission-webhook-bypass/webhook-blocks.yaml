guard: webhook-blocks
title: The webhook still refuses requests
parameters:
  webhook: { type: string, description: Its name; may be empty }
steps:
  - { id: hook, run: webhook-state, with: { webhook: "${params.webhook}" } }
  - { id: blocks, assert: steps.hook.blocks, message: The webhook no longer blocks requests. }
