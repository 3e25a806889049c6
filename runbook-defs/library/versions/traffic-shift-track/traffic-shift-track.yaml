runbook: traffic-shift-track
title: Track a temporary shift of DNS weights
category: versions
owner: "@platform-sre"
summary: >-
  Started by multi-cluster-traffic-failover. Ends when the record that lost its weight has one again, or is gone. Until then it
  reminds the owner. It changes nothing.
target: cluster
max-duration: 365d
temporary: The traffic of ${params.name} goes to ${params.to} instead of ${params.from}
parameters:
  zone: { type: string, max: 32, description: Id of the hosted zone }
  name: { type: name, description: The DNS name }
  type: { type: string, default: A, choices: [A, AAAA, CNAME], description: The record type }
  from: { type: string, max: 128, description: Set identifier of the record without weight }
  to: { type: string, max: 128, description: Set identifier of the record that took over }
  before: { type: string, description: The earlier weights }

extends: measure-track
fill:
  reminder:
    - set:
        how: >-
          translated(fill("{1} still gets no traffic of {0}; the weights were {3}. Restore them, or start multi-cluster-traffic-failover on the other cluster with from={2}, to={1} and permanent=true.",
          params.name, params.from, params.to, params.before))
  inForce:
    title: Wait until the traffic is moved back
    action: aws.call
    with: { service: route53, operation: ListResourceRecordSets, limit: 100,
            params: { hostedZoneId: "${params.zone}", startRecordName: "${params.name}", startRecordType: "${params.type}" } }
    keep:
      drained: >-
        result.resourceRecordSets.exists(r, r.name == params.name + "." && r.type == params.type
        && r.setIdentifier == params.from && r.weight == 0)
      whole: '!result.truncated || result.resourceRecordSets.exists(r, r.name != params.name + "." || r.type != params.type)'
    until: result.whole && !result.drained
    status: ${params.from} is not seen to have a weight
  ended:
    finish: { outcome: done, message: "${params.from} has a weight again, or its record is gone." }
