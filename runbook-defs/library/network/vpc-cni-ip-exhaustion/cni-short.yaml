guard: cni-short
title: A subnet of the cluster is still short of addresses
steps:
  - { id: latest, run: cni-state }
  - { id: short, assert: size(steps.latest.full) > 0, message: "The subnets have addresses again: ${steps.latest.free}." }
