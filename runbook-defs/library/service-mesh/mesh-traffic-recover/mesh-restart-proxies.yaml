block: mesh-restart-proxies
title: Restart a Deployment whose proxies are stale
parameters:
  namespace: { type: name, description: Its namespace }
  name: { type: string, description: Name of the Deployment }
  steady: { type: duration, min: 5s, max: 1h, description: How long it must stay healthy }
steps:
  - set: { workload: '"Deployment/" + params.name' }
  - { id: app, title: Read the Deployment, action: kubernetes.workload,
      with: { namespace: "${params.namespace}", of: "${vars.workload}" } }
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Restart ${vars.workload}
      message: >-
        ${vars.workload} has ${steps.app.available} of ${counted(steps.app.desired, "pod")} available. It would restart them.
        Check istioctl proxy-status or linkerd check --proxy.
  - id: proof
    title: Save the logs of one pod and its proxy as evidence
    when: steps.app.fault.pod != ""
    run: workload-evidence
    with: { namespace: "${params.namespace}", pod: "${steps.app.fault.pod}" }
  - id: restart
    title: Restart the pods and their proxies
    gate: Restart ${vars.workload}, so that its proxies load their configuration again?
    lock: workload/${params.namespace}/${vars.workload}
    guards:
      - workload-may-roll:
          { namespace: "${params.namespace}", workload: "${vars.workload}", revision: "${steps.app.release.revision}" }
    action: kubernetes.restart
    with: { kind: Deployment, namespace: "${params.namespace}", name: "${params.name}" }
    undo: { none: A restart cannot be undone. }
  - id: healthy
    title: The new pods stay healthy
    run: workload-healthy
    with: { namespace: "${params.namespace}", workload: "${vars.workload}", steady: "${params.steady}" }
