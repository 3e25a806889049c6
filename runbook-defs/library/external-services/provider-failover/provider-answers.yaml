guard: provider-answers
title: The other provider answers
parameters:
  url: { type: url, description: Its health URL }
steps:
  - { id: health, action: http.probe, with: { url: "${params.url}" }, keep: { ok: result.ok } }
  - { id: up, assert: steps.health.ok, message: The other provider no longer responds. }
