block: table-switch
title: Point the workloads at another DynamoDB table after approval
summary: DynamoDB cannot rename a table, so this changes the variable that names it. After an undo of a ConfigMap, restart its users yourself.
parameters:
  namespace: { type: name, description: The namespace of the workloads }
  variable: { type: string, description: The variable that names the table }
  from: { type: string, description: The present table }
  to: { type: string, description: The new table }
steps:
  - id: named
    action: kubernetes.variable
    with: { namespace: "${params.namespace}", name: "${params.variable}", value: "${params.from}" }
  - id: byHand                            # with only some of them switched, both tables would get writes
    when: size(steps.named.places) == 0 || size(steps.named.others) > 0
    finish:
      outcome: handed-over
      message: >-
        ${params.to} is ready, but nothing was switched. Set ${params.variable} to it yourself. It is ${params.from} in:
        ${listed(steps.named.places.map(p, p.object), "no workload or ConfigMap")}. Tasuki cannot set it in: ${listed(steps.named.others, "none")}.
  - id: lasting
    title: Check that no controller would revert the switch
    foreach: { in: steps.named.places, as: place }
    steps:
      - { id: stays, run: change-would-stay, with: { namespace: "${params.namespace}", object: "${place.object}", field: "${place.field}" } }
  - id: point
    title: Switch to ${params.to}
    gate: >-
      Change ${params.variable} from ${params.from} to ${params.to} in ${params.namespace}? These get new pods:
      ${listed(steps.named.workloads, "none")}. Later writes stay in the old table, and so does every other client of it.
    steps:
      - id: maps                          # first, so that no new pod reads the old name
        title: Change the ConfigMaps
        foreach: { in: 'steps.named.places.filter(p, p.object.startsWith("ConfigMap/"))', as: place }
        steps:
          - id: configMap
            title: Change ${place.object}
            action: kubernetes.set-field
            with: { kind: ConfigMap, namespace: "${params.namespace}", name: '${place.object.split("/")[1]}', field: "${place.field}",
                    from: "${toJson(params.from)}", to: "${toJson(params.to)}" }
      - id: templates
        title: Change the workloads that set it themselves
        foreach: { in: 'steps.named.places.filter(p, !p.object.startsWith("ConfigMap/"))', as: place }
        steps:
          - id: template
            run: workload-set-text
            with: { namespace: "${params.namespace}", workload: "${place.object}", field: "${place.field}", from: "${params.from}", to: "${params.to}" }
      - id: users
        title: Give each workload new pods
        foreach: { in: steps.named.workloads, as: workload }
        steps:
          - id: restart
            when: "!steps.named.places.exists(p, p.object == workload)"
            run: workload-restart
            with: { namespace: "${params.namespace}", workload: "${workload}", trial: 10s }
          - { id: healthy, run: workload-healthy, with: { namespace: "${params.namespace}", workload: "${workload}", steady: 5s } }
