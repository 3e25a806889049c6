runbook: pause
draft: true
title: Pause the queue
category: queue
owner: "@sre"
target: none
steps:
  - { id: settle, wait: 1m }
