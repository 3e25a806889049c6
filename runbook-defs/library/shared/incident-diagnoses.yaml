block: incident-diagnoses
title: Start the diagnoses that the probes point to
summary: They change nothing and are not waited for. Each joins the incident, whose log gets its finding.
parameters:
  incident: { type: string, max: 100, description: The id of the incident }
  api: { type: bool, description: The API server fails }
  node: { type: string, max: 253, description: A node that is NotReady; empty for none }
  pod: { type: string, max: 320, description: A pod that crashes as NAMESPACE/NAME; empty for none }
steps:
  - on-failure: continue
    steps:
      - { id: api, title: Diagnose the API server, when: params.api, run: eks-api-unreachable, mode: diagnose, wait: false }
      - id: node
        title: Diagnose ${params.node}
        when: params.node != ""
        run: node-replace
        with: { node: "${params.node}", patience: 5s }
        mode: diagnose
        wait: false
      - id: pod
        title: Diagnose ${params.pod}
        when: params.pod != ""
        run: pod-crashloop-recover
        with: { namespace: "${params.pod.split('/')[0]}", workload: "Pod/${params.pod.split('/')[1]}" }
        mode: diagnose
        wait: false
      - id: each
        foreach:
          in: '[steps.api.runId.orValue(""), steps.node.runId.orValue(""), steps.pod.runId.orValue("")].filter(id, id != "")'
          as: started
        steps:
          - id: join
            title: Add the diagnosis to the incident
            action: incident.update
            with: { op: join, id: "${params.incident}", subject: "${started}" }
