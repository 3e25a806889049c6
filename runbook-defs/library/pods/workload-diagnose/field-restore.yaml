block: field-restore
title: Set one field of an object after approval
summary: >-
  If the value is only a suggestion, a form asks for it first. Neither the change nor its undo overwrites a value that somebody
  else has set meanwhile. An undo restarts no pod.
parameters:
  namespace: { type: string, description: Its namespace; empty for a Namespace }
  object: { type: string, description: Its kind and name }
  field: { type: string, description: A JSON Pointer }
  from: { type: text, max: 8192, description: "The present value, as JSON; empty if absent" }
  to: { type: text, max: 8192, description: "The value to set, as JSON; empty to remove it" }
  known: { type: bool, description: "It is the earlier value, not a suggestion" }
  workload: { type: string, description: A workload that needs new pods afterwards; or empty }
  refused: { type: bool, description: "Its pods were refused, so none has to be replaced" }
  trial: { type: duration, min: 1s, max: 10m, description: How long a fresh pod must stay Ready }
  downtime: { type: bool, description: Accept that serving pods stop before a fresh one runs }
steps:
  - id: control
    title: Check that no controller would revert the change
    action: kubernetes.controllers
    with: { kind: '${params.object.split("/")[0]}', namespace: "${params.namespace}", name: '${params.object.split("/")[1]}', field: "${params.field}" }
    on-failure: continue                  # the approval request names a controller too
  - id: controlled
    when: steps.control.reverts.orValue(false)
    finish: { outcome: handed-over, message: "${params.field} of ${params.object} was not changed. ${steps.control.where.value().en}" }
  - id: form
    title: Confirm the value
    when: '!params.known && params.to != ""'
    ask:
      who: ["@owner"]
      text: The value for ${params.field} of ${params.object} is a suggestion, not a recorded earlier value. Check it, and correct it if necessary.
      fields:
        value: { type: text, min: 1, max: 8192, default: "${params.to}", description: "The value to set, as JSON" }
      within: 1h
  - set:
      kind: params.object.split("/")[0]
      name: params.object.split("/")[1]
      to: steps.form.value.orValue(params.to)
      restart: params.workload != "" && !params.refused
  - set: { home: 'listed(params.namespace, vars.name)' }
  - set:                                  # a selector as kubectl takes it; empty for any other field
      labels: >-
        params.field != "/spec/selector" ? "" : vars.to.replace("{", "").replace("}", "").replace('"', "").replace(" ", "").replace(":", "=")
  - id: selected
    title: Read the pods that would get the requests
    when: vars.labels != ""
    action: kubernetes.list
    with: { kind: Pod, namespace: "${params.namespace}", selector: "${vars.labels}" }
    keep: { ready: "size(result.items.filter(pod, pod.ready))" }
    on-failure: continue                  # the approval request then says that it is not known
  - id: put
    title: Change ${params.object}
    lock: workload/${vars.home}/${listed(params.workload, params.object)}
    gate: >-
      ${vars.labels != "" ? "Send the requests of " + params.object + " to the pods with " + vars.labels + "?" :
      "In " + params.object + ", change " + params.field + " from " + listed(params.from, "no value") + " to " + listed(vars.to, "no value") + "?"}${vars.restart ?
      " These pods are then restarted: " + params.workload + "." : ""}${vars.labels == "" ? "" : " Ready pods with these labels: " +
      steps.selected.ready.optMap(n, string(n)).orValue("not known") + ". The risk is that all requests switch at once."}
    steps:                                # one for each kind, since permissions depend on it
      - id: configMap
        title: Change the ConfigMap
        when: vars.kind == "ConfigMap"
        action: kubernetes.set-field
        with: { kind: ConfigMap, namespace: "${params.namespace}", name: "${vars.name}",
                field: "${params.field}", from: "${params.from}", to: "${vars.to}" }
      - id: deployment
        title: Change the Deployment
        when: vars.kind == "Deployment"
        action: kubernetes.set-field
        with: { kind: Deployment, namespace: "${params.namespace}", name: "${vars.name}",
                field: "${params.field}", from: "${params.from}", to: "${vars.to}" }
      - id: horizontalPodAutoscaler
        title: Change the HorizontalPodAutoscaler
        when: vars.kind == "HorizontalPodAutoscaler"
        action: kubernetes.set-field
        with: { kind: HorizontalPodAutoscaler, namespace: "${params.namespace}", name: "${vars.name}",
                field: "${params.field}", from: "${params.from}", to: "${vars.to}" }
      - id: ingress
        title: Change the Ingress
        when: vars.kind == "Ingress"
        action: kubernetes.set-field
        with: { kind: Ingress, namespace: "${params.namespace}", name: "${vars.name}",
                field: "${params.field}", from: "${params.from}", to: "${vars.to}" }
      - id: label
        title: Change the Namespace
        when: vars.kind == "Namespace"
        action: kubernetes.set-field
        with: { kind: Namespace, name: "${vars.name}",
                field: "${params.field}", from: "${params.from}", to: "${vars.to}" }
      - id: networkPolicy
        title: Change the NetworkPolicy
        when: vars.kind == "NetworkPolicy"
        action: kubernetes.set-field
        with: { kind: NetworkPolicy, namespace: "${params.namespace}", name: "${vars.name}",
                field: "${params.field}", from: "${params.from}", to: "${vars.to}" }
      - id: resourceQuota
        title: Change the ResourceQuota
        when: vars.kind == "ResourceQuota"
        action: kubernetes.set-field
        with: { kind: ResourceQuota, namespace: "${params.namespace}", name: "${vars.name}",
                field: "${params.field}", from: "${params.from}", to: "${vars.to}" }
      - id: role
        title: Change the Role
        when: vars.kind == "Role"
        action: kubernetes.set-field
        with: { kind: Role, namespace: "${params.namespace}", name: "${vars.name}",
                field: "${params.field}", from: "${params.from}", to: "${vars.to}" }
      - id: service
        title: Change the Service
        when: vars.kind == "Service"
        action: kubernetes.set-field
        with: { kind: Service, namespace: "${params.namespace}", name: "${vars.name}",
                field: "${params.field}", from: "${params.from}", to: "${vars.to}" }
      - id: statefulSet
        title: Change the StatefulSet
        when: vars.kind == "StatefulSet"
        action: kubernetes.set-field
        with: { kind: StatefulSet, namespace: "${params.namespace}", name: "${vars.name}",
                field: "${params.field}", from: "${params.from}", to: "${vars.to}" }
      - id: wakeDeployment                # after refusals its controller pauses for up to 17 minutes
        title: Have the Deployment try again now
        when: params.refused && params.workload.startsWith("Deployment/")
        action: kubernetes.patch
        with: { kind: Deployment, namespace: "${vars.home}", name: '${params.workload.split("/")[1]}',
                patch: { metadata: { annotations: { tasuki.dev/retried-by: "${run.id}" } } } }
        undo: { none: The annotation has no effect. }
      - id: wakeStatefulSet
        title: Have the StatefulSet try again now
        when: params.refused && params.workload.startsWith("StatefulSet/")
        action: kubernetes.patch
        with: { kind: StatefulSet, namespace: "${vars.home}", name: '${params.workload.split("/")[1]}',
                patch: { metadata: { annotations: { tasuki.dev/retried-by: "${run.id}" } } } }
        undo: { none: The annotation has no effect. }
      - id: restart
        title: Restart ${params.workload}
        when: vars.restart
        run: workload-restart
        with: { namespace: "${vars.home}", workload: "${params.workload}", trial: "${params.trial}", downtime: "${params.downtime}" }
