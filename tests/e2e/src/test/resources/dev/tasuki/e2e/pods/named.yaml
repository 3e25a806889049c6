runbook: named-RUNNER
title: Run a script in one pod
category: communication
owner: "@sre-oncall"
target: cluster
parameters:
  pod: { type: name }
lock: ${params.pod}
steps:
  - id: name
    gate: Print the name?
    action: script.run
    with: { runner: RUNNER, pod: "${params.pod}", script: hostname }
    undo: { none: Nothing changes. }
  - assert: steps.name.stdout.startsWith(params.pod)
    message: It ran in another pod.
