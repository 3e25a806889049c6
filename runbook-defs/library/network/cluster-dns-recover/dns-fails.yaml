guard: dns-fails
title: CoreDNS is not known to be healthy
steps:
  - { id: latest, run: dns-state }
  - { id: fails, assert: "!steps.latest.well", message: CoreDNS is healthy again. }
