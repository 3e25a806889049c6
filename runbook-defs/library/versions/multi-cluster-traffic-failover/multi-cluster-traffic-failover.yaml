runbook: multi-cluster-traffic-failover
title: Move traffic to another cluster
category: versions
owner: "@platform-sre"
summary: >-
  Start it on the cluster that will RECEIVE the traffic; it never contacts the other cluster. After approval, it scales up the
  Deployment there, and then moves the weight of a Route 53 record in steps of 10, 50 and 100 %. It stops if one of your alarms
  fires. Traffic moves back only when a responder orders it. Move the database first (db-failover). Route 53 accepts changes only
  while us-east-1 works. If it does not, and for Global Accelerator, switch manually with Application Recovery Controller or the
  traffic dial.
symptoms: [fail over to the standby cluster, a region is down, evacuate a cluster, blue/green switch of clusters]
target: cluster
max-duration: 24h
lock: { everywhere: "dns/${params.name}" }
premise:                                  # checked again after approval; if false, the run ends
  - traffic-still-there: { zone: "${params.zone}", name: "${params.name}", type: "${params.type}", from: "${params.from}" }
parameters:
  zone: { type: string, pattern: "[A-Z0-9]{1,32}", description: Id of the hosted zone; in the account of this cluster }
  name: { type: name, description: The DNS name of the weighted records }
  type: { type: string, default: A, choices: [A, AAAA, CNAME], description: The record type; start one run for each type }
  from: { type: string, max: 128, description: Set identifier of the record that loses its traffic }
  to: { type: string, max: 128, description: Set identifier of this cluster's record }
  namespace: { type: name, description: Namespace of the Deployment that serves it here }
  deployment: { type: name, description: That Deployment }
  pods: { type: int, min: 1, max: 1000, description: "The number of pods needed for all the traffic, plus 20 %" }
  alarms: { type: list, of: string, default: [], max: 20, description: CloudWatch alarms about this cluster that stop it }
  hold: { type: duration, default: 5m, min: 0s, max: 1h, description: How long each step is watched }
  permanent: { type: bool, default: false, description: "It is meant to stay, as when going back, so nobody is reminded" }

preflight:
  - id: dns
    run: traffic-state
    with: { zone: "${params.zone}", name: "${params.name}", type: "${params.type}", from: "${params.from}", to: "${params.to}" }
  - id: here
    action: kubernetes.get
    with: { kind: Deployment, namespace: "${params.namespace}", name: "${params.deployment}" }
    keep: { replicas: result.replicas, available: result.availableReplicas, images: result.images }
    evidence: The Deployment that takes the traffic

decide:
  - id: both
    assert: params.from != params.to && params.from in steps.dns.known && params.to in steps.dns.known
    message: '"from" and "to" must be two of the set identifiers of ${params.name}: ${listed(steps.dns.known, "it has none")}.'
  - id: moved
    when: steps.dns.from == 0
    finish: { outcome: no-action, message: "${params.from} has no weight, and ${params.to} has ${steps.dns.to}." }
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      message: >-
        ${params.from} has the weight ${steps.dns.from}, and ${params.to} ${steps.dns.to}. ${target.name} has ${steps.here.available} of the
        ${counted(params.pods, "pod")} needed. It would scale up and move the weight; clients follow within ${counted(steps.dns.ttl,
        "second")} of each step. Check whether the database can be written from here, and whether this is the right release:
        ${steps.here.images.join(", ")}.

act:
  - id: grow
    title: Scale the Deployment up
    when: steps.here.replicas < params.pods
    gate: Scale ${params.deployment} in ${target.name} from ${steps.here.replicas} to ${counted(params.pods, "pod")}?
    action: kubernetes.scale
    with: { kind: Deployment, namespace: "${params.namespace}", name: "${params.deployment}",
            from: "${steps.here.replicas}", replicas: "${params.pods}" }
    undo: { none: Clients that have the new address cached still connect here. Scale down later. }
  - id: grown
    title: The pods are available
    action: kubernetes.get
    with: { kind: Deployment, namespace: "${params.namespace}", name: "${params.deployment}" }
    until: result.availableReplicas >= params.pods
    status: ${result.availableReplicas} of ${params.pods} pods are available
    every: 10s
    within: 20m
  - id: shift
    title: Move the weight in steps
    gate: >-
      Send the traffic of ${params.name} from ${params.from} to ${params.to} (${steps.dns.address})? Approve only if that address is of
      ${target.name}, and the database can be written from there. Alarms that stop it: ${listed(params.alarms, "none, so watch it
      yourself")}.
    guards:
      - traffic-has-room: { namespace: "${params.namespace}", deployment: "${params.deployment}", pods: "${params.pods}" }
    action: aws.route53.shift
    with:
      zoneId: ${params.zone}
      name: ${params.name}
      type: ${params.type}
      from: { "${params.from}": "${steps.dns.from}", "${params.to}": "${steps.dns.to}" }
      to: { "${params.from}": 0, "${params.to}": "${min([255, steps.dns.from + steps.dns.to])}" }
      hold: ${params.hold}
      alarms: ${params.alarms}
  - id: track                             # stays open until the measure has ended
    when: run.mode == "execute" && !params.permanent
    run: traffic-shift-track
    wait: false
    with: { zone: "${params.zone}", name: "${params.name}", type: "${params.type}", from: "${params.from}", to: "${params.to}",
            before: "${params.from}=${steps.dns.from}, ${params.to}=${steps.dns.to}" }
    on-failure: continue

verify:
  - id: bears
    title: The pods handle the traffic
    action: kubernetes.get
    with: { kind: Deployment, namespace: "${params.namespace}", name: "${params.deployment}" }
    until: result.availableReplicas > 0 && result.availableReplicas >= result.replicas
    status: ${result.availableReplicas} of ${result.replicas} pods are available
    within: 10m
  - id: mended
    finish:
      outcome: done
      verified: false
      message: >-
        ${params.from} has no weight, and the pods here are available. No request was tested. Open connections stay there: stop its writers
        manually. To go back, start this on the other cluster, with "from" and "to" exchanged and permanent=true.
