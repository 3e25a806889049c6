guard: dns-fails
title: CoreDNS is not known to be well
steps:
  - { id: latest, run: dns-state }
  - { id: fails, assert: "!steps.latest.well", message: CoreDNS answers well again. }
