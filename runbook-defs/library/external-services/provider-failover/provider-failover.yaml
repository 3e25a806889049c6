runbook: provider-failover
title: Switch an application to its second provider
category: external-services
owner: "@platform-sre"
summary: >-
  For a Deployment that reads its provider of payments, mail or a similar service from a ConfigMap key. If the other
  provider responds, it sets the key and restarts the pods after approval. The switch stays; to go back, start the runbook
  again with the old value. Switches in a Secret or a feature flag service, the other provider's credentials and limits,
  and requests that were in flight need manual work. Without a second provider, use third-party-outage-degrade.
symptoms: [fail over to the backup provider, switch to the secondary payment or mail vendor, outage of a SaaS that has a fallback]
target: cluster
max-duration: 90m
lock: workload/${params.namespace}/Deployment/${params.deployment}
premise:                                  # checked again after approval; if false, the run ends
  - provider-still-down:
      { namespace: "${params.namespace}", configMap: "${params.configMap}", key: "${params.key}", to: "${params.to}",
        url: "${params.fromUrl.orValue('')}" }
parameters:
  namespace: { type: name, description: Its namespace }
  deployment: { type: name, description: The Deployment that calls the provider }
  configMap: { type: name, description: The ConfigMap with the switch }
  key: { type: string, pattern: "[-._A-Za-z0-9]{1,253}", description: The key that names the provider }
  to: { type: string, min: 1, max: 200, description: Its value for the other provider }
  toUrl: { type: url, description: The health URL of the other provider }
  fromUrl: { type: url, optional: true, description: "The health URL of the current provider; if it responds, nothing is switched" }
  paused: { type: bool, default: false, description: You have paused the GitOps tool or operator that manages the workload }
  steady: { type: duration, default: 5m, min: 5s, max: 1h, description: How long the pods must stay healthy }
  trial: { type: duration, default: 1m, min: 1s, max: 10m, description: How long a fresh pod must stay Ready before serving pods are replaced }
  permanent: { type: bool, default: false, description: "It is meant to stay, as when going back, so nobody is reminded" }

preflight:
  - { id: app, action: kubernetes.workload, with: { namespace: "${params.namespace}", of: "Deployment/${params.deployment}" } }
  - id: template
    action: kubernetes.get
    with: { apiVersion: apps/v1, kind: Deployment, namespace: "${params.namespace}", name: "${params.deployment}" }
    keep:
      imported: flatten(result.spec.template.spec.containers.map(c, c.?envFrom.orValue([]))).map(e, string(e.?configMapRef.?name.orValue("")))
      readByKey: >-
        flatten(result.spec.template.spec.containers.map(c, c.?env.orValue([])))
        .filter(e, e.?valueFrom.?configMapKeyRef.?key.orValue("") == params.key).map(e, string(e.valueFrom.configMapKeyRef.name))
      mounted: >-
        flatten(result.spec.template.spec.?volumes.orValue([]).map(v, [v] + v.?projected.?sources.orValue([])))
        .map(v, string(v.?configMap.?name.orValue("")))
  - id: before
    action: kubernetes.get
    with: { apiVersion: v1, kind: ConfigMap, namespace: "${params.namespace}", name: "${params.configMap}" }
    keep: { value: 'string(result.?data[?params.key].orValue(""))' }
    evidence: The ConfigMap before the switch
  - id: other
    action: http.probe
    with: { url: "${params.toUrl}" }
    keep: { ok: result.ok, says: 'result.reachable ? "HTTP " + string(result.status) : result.error' }
  - { id: present, when: params.fromUrl.hasValue(), action: http.probe, with: { url: "${params.fromUrl.value()}" }, keep: { ok: result.ok } }

decide:
  - id: isSwitch
    assert: steps.before.value != "" && params.configMap in steps.template.imported + steps.template.readByKey + steps.template.mounted
    message: ${params.configMap} has no value for ${params.key}, or ${params.deployment} does not read it.
  - id: well
    when: steps.before.value == params.to || steps.present.ok.orValue(false)
    finish: { outcome: no-action, message: "${params.key} is ${steps.before.value}: that is the provider you want, or it answers." }
  - id: noHeir
    when: "!steps.other.ok"
    finish:
      outcome: handed-over
      message: >-
        ${params.to} does not answer either (${steps.other.says}), so the fault may be ours. Check DNS, NAT and egress rules.
        To hold the work back meanwhile, use third-party-outage-degrade.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      message: >-
        ${params.deployment} uses ${steps.before.value}, and ${params.to} answers. It would switch, and restart ${counted(steps.app.desired,
        "pod")}. Check whether the credentials and limits of ${params.to} suffice, and who else reads ${params.configMap}.
  - id: unmanaged
    assert: params.paused || !(steps.app.managedBy.tool in ["argocd", "flux", "controller"])
    message: ${steps.app.managedBy.tool} would set the key back. Switch at its source, or pause it and specify "paused".

act:
  - id: switch
    gate: >-
      Switch ${params.deployment} from ${steps.before.value} to ${params.to}, and restart its ${counted(steps.app.desired, "pod")}? All that
      read ${params.configMap} follow. A request that timed out at one provider and is repeated at the other may count twice.
    guards:
      - provider-answers: { url: "${params.toUrl}" }
    steps:
      - id: point
        title: Set ${params.key} to ${params.to}
        action: kubernetes.patch
        with: { kind: ConfigMap, namespace: "${params.namespace}", name: "${params.configMap}",
                patch: { data: { "${params.key}": "${params.to}" } } }
        undo:
          - id: pointBack
            title: Set the key back
            action: kubernetes.patch
            with: { kind: ConfigMap, namespace: "${params.namespace}", name: "${params.configMap}",
                    patch: { data: { "${params.key}": "${steps.before.value}" } } }
          - id: restartBack
            title: Restart the pods with the old value
            action: kubernetes.restart
            with: { kind: Deployment, namespace: "${params.namespace}", name: "${params.deployment}",
                    trial: "${params.trial}", downtime: true }
      - id: restart
        title: Restart the pods
        action: kubernetes.restart
        with: { kind: Deployment, namespace: "${params.namespace}", name: "${params.deployment}", trial: "${params.trial}" }
        undo: { none: They are restarted again once the key is set back. }
  - id: track                             # stays open until the measure has ended
    when: run.mode == "execute" && !params.permanent
    run: provider-switch-track
    wait: false
    with: { namespace: "${params.namespace}", deployment: "${params.deployment}", configMap: "${params.configMap}",
            key: "${params.key}", from: "${steps.before.value}", to: "${params.to}" }
    on-failure: continue

verify:
  - id: healthy
    run: workload-healthy
    with: { namespace: "${params.namespace}", workload: "Deployment/${params.deployment}", steady: "${params.steady}" }
  - id: harm                              # pods stay healthy while their provider refuses them
    run: harm-is-gone
    with: { namespace: "${params.namespace}", workload: "Deployment/${params.deployment}", steady: "${params.steady}", ignore: [diagnosis] }
  - id: switched
    finish:
      outcome: done
      verified: ${steps.harm.gone}
      message: >-
        ${params.deployment} uses ${params.to}. ${steps.harm.summary.en} Compare the records of both
        providers. To go back, start this again with to=${steps.before.value} and permanent=true.
