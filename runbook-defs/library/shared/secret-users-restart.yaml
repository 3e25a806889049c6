block: secret-users-restart
title: Restart exactly the workloads that use a Secret after approval, and check them
summary: It first waits until the Secret has another value, if that can be read.
parameters:
  namespace: { type: name, description: Its namespace }
  secret: { type: name, description: Its name }
  old: { type: string, description: Its fingerprint from before the rotation; empty if it could not be read }
  steady: { type: duration, default: 1m, min: 5s, max: 10m, description: How long fresh pods must stay healthy }
  downtime: { type: bool, default: false, description: Accept that serving pods stop before a fresh one runs }
steps:
  - id: renewed
    title: The Secret has another value
    when: params.old != ""
    action: kubernetes.secret
    with: { namespace: "${params.namespace}", name: "${params.secret}" }
    until: '!(result.fingerprint in ["", params.old])'
    status: '${result.fingerprint in ["", params.old] ? "no new value is seen yet" : "it has a new value"}'
    every: 5s
    within: 2m
  - { id: users, action: kubernetes.users, with: { namespace: "${params.namespace}", of: "Secret/${params.secret}" } }
  - id: each
    title: Restart its users
    when: size(steps.users.workloads) > 0
    gate: >-
      Restart ${steps.users.workloads.join(", ")} in ${params.namespace}, one after the other, so that they read the new ${params.secret}?
      It stops at the first fresh pod that fails.
    foreach: { in: steps.users.workloads, as: workload }
    steps:
      - id: roll
        run: workload-restart
        with: { namespace: "${params.namespace}", workload: "${workload}", trial: "${params.steady}", downtime: "${params.downtime}" }
      - { id: healthy, run: workload-healthy, with: { namespace: "${params.namespace}", workload: "${workload}", steady: 5s } }
outputs:
  complete: params.old != "" && size(steps.users.others) == 0
  summary: >-
    translated(fill("Restarted and healthy: {0}. Left for you to restart: {1}.", listed(steps.users.workloads, "none"), listed(steps.users.others, "none"))
    + (params.old == "" ? " That the value has changed was not checked." : ""))
