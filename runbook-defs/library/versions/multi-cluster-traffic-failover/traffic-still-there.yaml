guard: traffic-still-there
title: The record that is to lose its traffic still has a weight
parameters:
  zone: { type: string, description: Id of the hosted zone }
  name: { type: string, description: The DNS name }
  type: { type: string, description: Its type }
  from: { type: string, description: Its set identifier }
steps:
  - id: latest
    run: traffic-state
    with: { zone: "${params.zone}", name: "${params.name}", type: "${params.type}", from: "${params.from}", to: "" }
  - { id: there, assert: steps.latest.from > 0, message: "${params.from} gets no traffic any more." }
