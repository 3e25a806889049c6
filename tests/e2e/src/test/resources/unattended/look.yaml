runbook: look
title: Say a word
category: node
owner: "@sre-oncall"
target: cluster
parameters:
  word: { type: name, description: Any word, default: plain }
  beside: { type: cluster, description: Another cluster, default: prod-a }
triggers:
  - { source: schedule, target: prod-a, cron: "0,30 * * 3,10 SUN", zone: Europe/Paris, with: { word: hourly } }
  - { source: schedule, target: prod-a, cron: "30 2 * * *", zone: Europe/Berlin, jitter: 5m, overlap: wait }
  - { source: schedule, target: prod-a, cron: "30 1 13 * SUN", zone: America/New_York, overlap: allow, with: { word: either } }
  - { source: schedule, target: prod-a, cron: "TEN_MINUTES_AGO", zone: Etc/UTC, start: propose, with: { word: due } }
  - { source: schedule, target: prod-a, cron: "TEN_MINUTES_AGO", zone: GMT, catch-up: 5m, with: { word: late } }
  - { source: schedule, target: prod-a, cron: "TEN_MINUTES_AGO", zone: Etc/GMT, paused: true, with: { word: paused } }
  - { source: schedule, target: prod-a, cron: "TEN_MINUTES_AGO", zone: Zulu, start: execute }
  - { source: schedule, target: prod-a, cron: "TEN_MINUTES_AGO", zone: UCT, with: { word: faulty } }
  - { source: schedule, target: prod-a, cron: "TEN_MINUTES_AGO", zone: Etc/UCT, with: { word: full } }
steps:
  - { id: heard, set: { word: params.word } }
  - { assert: "vars.word != 'faulty'", message: The word is faulty. }
  - when: vars.word == "full"
    finish: { outcome: done, finding: { object: disk, cause: The disk is 97 % full. } }
  - finish: { outcome: done, message: "${params.word} ${params.beside}" }
