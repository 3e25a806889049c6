block: workload-setting-restore
title: Restore one ConfigMap value after approval
summary: >-
  Kubernetes keeps no history of ConfigMaps, so the requester provides the value. An undo sets the value from before the
  run, but removes no key that was missing, and restarts no pod.
parameters:
  namespace: { type: name, description: Its namespace }
  pod: { type: name, description: A pod that has to use the ConfigMap }
  setting: { type: string, description: CONFIGMAP/KEY }
  value: { type: text, optional: true, max: 8000, description: The correct value }
steps:
  - { id: given, assert: params.value.hasValue(), message: 'Specify the good "value" of ${params.setting}.' }
  - set: { name: 'params.setting.split("/")[0]', key: 'params.setting.split("/")[1]', good: 'params.value.orValue("")' }
  - id: user
    title: Which ConfigMaps does the pod use?
    action: kubernetes.get
    with: { apiVersion: v1, kind: Pod, namespace: "${params.namespace}", name: "${params.pod}" }
    keep:
      maps: >-
        distinct((flatten(result.?spec.?volumes.orValue([]).map(v, [v] + v.?projected.?sources.orValue([])))
        .map(v, v.?configMap.?name.orValue(""))
        + flatten(flatten(["containers", "initContainers"].map(k, result.?spec[?k].orValue([]))).map(c,
        c.?envFrom.orValue([]).map(e, e.?configMapRef.?name.orValue(""))
        + c.?env.orValue([]).map(e, e.?valueFrom.?configMapKeyRef.?name.orValue(""))))).map(n, string(n))).filter(n, n != "")
  - id: used
    assert: vars.name in steps.user.maps
    message: '${params.pod} does not use ${vars.name}. Its ConfigMaps: ${listed(steps.user.maps, "none")}.'
  - id: was
    title: Read the present value
    action: kubernetes.get
    with: { apiVersion: v1, kind: ConfigMap, namespace: "${params.namespace}", name: "${vars.name}" }
    keep:
      uid: string(result.?metadata.?uid.orValue(""))
      exists: result.?data[?vars.key].hasValue()
      text: string(result.?data[?vars.key].orValue(""))
      immutable: result.?immutable.orValue(false) == true
  - id: elsewhere
    when: steps.was.immutable
    finish: { outcome: handed-over, message: "${vars.name} is immutable. Revert it in Git." }
  - id: control
    action: kubernetes.controllers
    with: { kind: ConfigMap, namespace: "${params.namespace}", name: "${vars.name}", field: "/data/${vars.key}" }
  - id: controlled
    when: steps.control.reverts
    finish: { outcome: handed-over, message: "${steps.control.where.en}" }
  - id: visible                           # an undo would write the mark instead of the credential
    assert: '!steps.was.text.contains("(hidden)")'
    message: ${params.setting} holds a credential, which Tasuki hides and could not put back. Set it manually.
  - id: differs
    assert: '!steps.was.exists || steps.was.text != vars.good'
    message: ${params.setting} has that value already. Start without "setting" to restart the pods.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Restore ${params.setting}
      finding:
        object: ${params.setting}
        cause: '${params.setting}, which ${params.pod} uses, ${steps.was.exists ? "has another value" : "is missing"}.'
        advice: It would set your value and restart the pods. Check who changed it, and which other workloads use ${vars.name}.
  - id: put
    title: Set ${params.setting}
    gate: >-
      Set ${params.setting} to the given value? Every workload that uses ${vars.name} gets it.${ steps.was.exists ? "" :
      " The key is missing now, and an undo does not remove it."} The restart needs another approval.
    action: kubernetes.patch
    with: { kind: ConfigMap, namespace: "${params.namespace}", name: "${vars.name}", uid: "${steps.was.uid}",
            patch: { data: { "${vars.key}": "${vars.good}" } } }
    undo:
      - id: setBack
        title: Restore the previous value
        when: steps.was.exists
        action: kubernetes.patch
        with: { kind: ConfigMap, namespace: "${input.namespace}", name: "${input.name}", uid: "${steps.was.uid}",
                patch: { data: { "${vars.key}": "${steps.was.text}" } } }
