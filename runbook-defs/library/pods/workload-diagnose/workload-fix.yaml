block: workload-fix
title: Roll a workload back, raise its memory or CPU limit or restart it, after approval
parameters:
  namespace: { type: name, description: Its namespace }
  workload: { type: string, description: Its kind and name }
  action: { type: string, description: "roll-back, raise-memory, raise-cpu or restart" }
  from: { type: int, description: For a rollback the revision that fails }
  to: { type: int, description: For a rollback the revision to go back to }
  container: { type: string, description: The container that needs more memory or CPU }
  oldLimit: { type: string, description: Its present limit }
  limit: { type: string, description: Its new limit }
  all: { type: bool, description: A restart also replaces the pods that serve }
  trial: { type: duration, min: 1s, max: 10m, description: How long a fresh pod must stay Ready }
  downtime: { type: bool, description: Accept a rollout that leaves too few pods }
steps:
  - id: app
    title: Read the workload, its pods and its releases
    action: kubernetes.workload
    with: { namespace: "${params.namespace}", of: "${params.workload}", toRevision: "${params.to}" }
  - id: proof
    title: Save the logs of a failing pod as evidence
    when: steps.app.fault.pod != ""
    run: workload-evidence
    with: { namespace: "${params.namespace}", pod: "${steps.app.fault.pod}", container: "${steps.app.fault.container}" }
  - id: checks
    title: Can the release be rolled back?
    when: params.action == "roll-back"
    run: release-checks
    with: { images: "${steps.app.release.previousImages}", forwardOnly: "${steps.app.release.forwardOnly}" }
  - set: { revision: 'params.action == "roll-back" ? params.from : steps.app.release.revision' }
  - set:                                  # a memory request that equals the limit grows with it, to keep the QoS class
      requestGrows: >-
        params.action == "raise-memory" && steps.app.fault.container == params.container
        && steps.app.fault.memoryLimitBytes > 0 && steps.app.fault.memoryRequestBytes == steps.app.fault.memoryLimitBytes
  - set:
      moreBytes: 'vars.requestGrows ? int(quantity(params.limit)) - steps.app.fault.memoryRequestBytes : 0'
  - lock: workload/${params.namespace}/${params.workload}
    steps:
      - guards:                           # a restart keeps enough pods by itself
          - workload-may-roll: { namespace: "${params.namespace}", workload: "${params.workload}", revision: "${vars.revision}",
                                 downtime: '${params.downtime || params.action == "restart"}' }
        steps:
          - id: back
            title: Roll ${params.workload} back
            when: params.action == "roll-back"
            gate: Roll ${params.workload} back from revision ${params.from} to ${params.to}? Check that the release migrated no data.
            run: workload-roll-back
            with: { namespace: "${params.namespace}", workload: "${params.workload}", from: "${params.from}", to: "${params.to}",
                    trial: "${params.trial}" }
          - id: memory
            title: Raise the memory limit of ${params.workload}
            when: params.action == "raise-memory"
            gate: >-
              Raise the memory limit of ${params.container} in ${params.workload} from ${params.oldLimit} to ${params.limit},
              and replace its pods?${vars.requestGrows ? " Its request grows with it." : ""}
            guards:
              - memory-fits: { limitMi: "${int(quantity(params.limit)) / 1048576}",
                               moreMi: "${steps.app.desired * vars.moreBytes / 1048576}" }
            run: workload-set-memory
            with: { namespace: "${params.namespace}", workload: "${params.workload}", container: "${params.container}",
                    limit: "${params.limit}", request: '${vars.requestGrows ? params.limit : ""}',
                    from: "${vars.revision}", trial: "${params.trial}" }
          - id: cpu
            title: Raise the CPU limit of ${params.workload}
            when: params.action == "raise-cpu"
            gate: Raise the CPU limit of ${params.container} in ${params.workload} from ${params.oldLimit} to ${params.limit}, and replace its pods?
            guards:
              - cpu-fits: { limit: "${params.limit}" }
            run: workload-set-cpu
            with: { namespace: "${params.namespace}", workload: "${params.workload}", container: "${params.container}",
                    limit: "${params.limit}", from: "${vars.revision}", trial: "${params.trial}" }
          - id: restart
            title: Restart ${params.workload}
            when: params.action == "restart"
            gate: 'Restart ${params.all ? "all pods" : "the failing pods"} of ${params.workload}?'
            run: workload-restart
            with: { namespace: "${params.namespace}", workload: "${params.workload}", all: "${params.all}",
                    trial: "${params.trial}", downtime: "${params.downtime}" }
      - id: settle
        title: The pods of ${params.workload} are Ready
        run: workload-settle
        with: { namespace: "${params.namespace}", workload: "${params.workload}", steady: 5s }
