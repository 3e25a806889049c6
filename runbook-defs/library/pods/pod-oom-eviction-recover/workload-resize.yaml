block: workload-resize
title: Raise the memory limit of the running pods in place after approval, and end the run
summary: >-
  The template stays, so every new pod has the old limit again. Kubernetes 1.33 refuses to lower a limit in place, so
  there an undo fails: delete the pods instead.
parameters:
  namespace: { type: name, description: Its namespace }
  workload: { type: string, pattern: (Deployment|StatefulSet|DaemonSet)/.+, description: Its kind and name }
  container: { type: name, description: Name of the container }
  oldMi: { type: int, description: The present limit in MiB }
  newMi: { type: int, description: The new limit in MiB }
  moreMi: { type: int, description: "The additional memory that all its pods request, in MiB; 0 keeps the request" }
  steady: { type: duration, min: 5s, max: 1h, description: How long it must stay healthy }
steps:
  - set:                                  # limit and request
      name: params.workload.split("/")[1]
      larger: '[string(params.newMi) + "Mi", params.moreMi > 0 ? string(params.newMi) + "Mi" : ""]'
      smaller: '[string(params.oldMi) + "Mi", params.moreMi > 0 ? string(params.oldMi) + "Mi" : ""]'
  - id: pods
    title: Resize the running pods
    gate: >-
      ${params.workload} is killed at ${params.oldMi}Mi. Give its running pods ${params.newMi}Mi, without replacing them?
      A request that equals the limit grows with it. Every new pod has ${params.oldMi}Mi again.
    guards:
      - memory-fits: { limitMi: "${params.newMi}", moreMi: "${params.moreMi}" }
    steps:                                # one for each kind, since permissions depend on it
      - id: deployment
        title: Resize the pods of the Deployment
        when: params.workload.startsWith("Deployment/")
        action: kubernetes.set-resources
        with: { kind: Deployment, namespace: "${params.namespace}", name: "${vars.name}", container: "${params.container}",
                memoryLimit: "${vars.larger[0]}", memoryRequest: "${vars.larger[1]}", inPlace: true }
        undo:
          - id: deploymentUndo
            title: Restore the previous limit of the pods of the Deployment
            action: kubernetes.set-resources
            with: { kind: Deployment, namespace: "${params.namespace}", name: "${vars.name}", container: "${params.container}",
                    memoryLimit: "${vars.smaller[0]}", memoryRequest: "${vars.smaller[1]}", inPlace: true }
      - id: statefulSet
        title: Resize the pods of the StatefulSet
        when: params.workload.startsWith("StatefulSet/")
        action: kubernetes.set-resources
        with: { kind: StatefulSet, namespace: "${params.namespace}", name: "${vars.name}", container: "${params.container}",
                memoryLimit: "${vars.larger[0]}", memoryRequest: "${vars.larger[1]}", inPlace: true }
        undo:
          - id: statefulSetUndo
            title: Restore the previous limit of the pods of the StatefulSet
            action: kubernetes.set-resources
            with: { kind: StatefulSet, namespace: "${params.namespace}", name: "${vars.name}", container: "${params.container}",
                    memoryLimit: "${vars.smaller[0]}", memoryRequest: "${vars.smaller[1]}", inPlace: true }
      - id: daemonSet
        title: Resize the pods of the DaemonSet
        when: params.workload.startsWith("DaemonSet/")
        action: kubernetes.set-resources
        with: { kind: DaemonSet, namespace: "${params.namespace}", name: "${vars.name}", container: "${params.container}",
                memoryLimit: "${vars.larger[0]}", memoryRequest: "${vars.larger[1]}", inPlace: true }
        undo:
          - id: daemonSetUndo
            title: Restore the previous limit of the pods of the DaemonSet
            action: kubernetes.set-resources
            with: { kind: DaemonSet, namespace: "${params.namespace}", name: "${vars.name}", container: "${params.container}",
                    memoryLimit: "${vars.smaller[0]}", memoryRequest: "${vars.smaller[1]}", inPlace: true }
  - { id: healthy, run: workload-healthy, with: { namespace: "${params.namespace}", workload: "${params.workload}", steady: "${params.steady}" } }
  - id: harm
    run: harm-is-gone
    with: { namespace: "${params.namespace}", workload: "${params.workload}", steady: "${params.steady}" }
  - id: resized
    finish:
      outcome: done
      verified: ${steps.harm.gone}
      message: >-
        The pods of ${params.workload} are healthy with ${params.newMi}Mi. ${steps.harm.summary.en}
        Put the limit into its manifest now, since every new pod has the old one.
