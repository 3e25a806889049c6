runbook: admission-webhook-bypass
title: Restart or bypass an admission webhook that blocks the cluster
category: cluster
owner: "@platform-sre"
summary: >-
  After approval, restarts the Deployment behind a failing webhook. With "bypass" it first sets the webhook's
  failurePolicy to Ignore, and restores Fail when a responder ends the bypass, the time is up, or a step fails. It
  deletes no configuration. The cluster needs "may-change: [webhooks]" for a bypass, and "kube-system" for a Deployment
  in that namespace. You must fix the webhook's certificate and review what was admitted yourself.
symptoms:
  - failed calling webhook
  - no pod can be created
  - kubectl apply fails with an internal error
  - every deployment is rejected while the policy engine is down
target: cluster
temporary: '${params.bypass ? "Bypass of a failing admission webhook" : ""}'
lock: webhooks
premise:                                  # checked again after approval; if false, the run ends
  - webhook-blocks: { webhook: "${params.webhook}" }
parameters:
  webhook: { type: string, default: "", max: 253, description: Its name in the error; empty to take it from the events }
  bypass: { type: bool, default: false, description: Let requests pass unchecked while the webhook fails }
  period: { type: duration, default: 30m, min: 5s, max: 1h, description: The maximum duration of a bypass }
  restart: { type: bool, default: true, description: Restart the Deployment behind it }
triggers:
  - source: any
    when: alert.failure == "api-errors"
    target: ${alert.object.cluster}
    start: propose

preflight:
  - { id: hook, run: webhook-state, with: { webhook: "${params.webhook}" } }

decide:
  - set: { hook: steps.hook, restart: params.restart && steps.hook.deployment != "" }
  - id: well
    when: "!vars.hook.blocks"
    finish:
      outcome: no-action
      message: No webhook with the policy Fail appears to be failing. If an error names one, give that name as "webhook".
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: '${params.bypass ? "Bypass" : "Restart"} the webhook ${vars.hook.name}'
      finding:
        object: ${vars.hook.name}
        cause: 'The webhook ${vars.hook.name} refuses requests: ${listed(vars.hook.error, "nothing serves it")}.'
        advice: >-
          It would restart its Deployment (${listed(vars.hook.deployment, "none was found")}; ${counted(vars.hook.ready, "Ready
          pod")}). Without one, or if it blocks its own pods, specify "bypass". Check what it enforces, and for an x509 error, its
          certificate and caBundle.
  - id: something
    assert: vars.restart || params.bypass
    message: No Deployment of ${vars.hook.name} is to be restarted. Specify "bypass", or fix what serves it.
  - id: validatingStays
    when: params.bypass && vars.hook.validating != ""
    run: change-would-stay
    with: { object: "ValidatingWebhookConfiguration/${vars.hook.validating}", field: /webhooks }
  - id: mutatingStays
    when: params.bypass && vars.hook.mutating != ""
    run: change-would-stay
    with: { object: "MutatingWebhookConfiguration/${vars.hook.mutating}", field: /webhooks }

protect:
  - id: before
    action: kubernetes.events
    with: { warnings: true, since: 20m }
    keep: { count: result.count }
    evidence: The requests that were refused before any change

act:
  - id: restartOnly
    title: Restart the Deployment behind the webhook
    when: "!params.bypass"
    gate: ${vars.hook.name} refuses requests. Restart ${vars.hook.namespace}/${vars.hook.deployment}?
    action: kubernetes.restart
    with: { kind: Deployment, namespace: "${vars.hook.namespace}", name: "${vars.hook.deployment}" }
    undo: { none: A restart cannot be undone. }
  - id: mend
    when: params.bypass
    gate: Let requests pass unchecked for up to ${params.period}? Policies or sidecars of ${vars.hook.name} do not apply then.
    on-failure: undo                      # a held run would keep the bypass open
    steps:
      - id: openValidating
        title: Ignore failures of the validating webhook
        when: vars.hook.validating != ""
        action: kubernetes.apply
        with: { kind: ValidatingWebhookConfiguration, name: "${vars.hook.validating}", force: true,
                manifest: { webhooks: [{ name: "${vars.hook.name}", failurePolicy: Ignore }] } }
        undo: { none: The policy Fail is always set again at the end. }
      - id: openMutating
        title: Ignore failures of the mutating webhook
        when: vars.hook.mutating != ""
        action: kubernetes.apply
        with: { kind: MutatingWebhookConfiguration, name: "${vars.hook.mutating}", force: true,
                manifest: { webhooks: [{ name: "${vars.hook.name}", failurePolicy: Ignore }] } }
        undo: { none: The policy Fail is always set again at the end. }
      - id: restart
        title: Restart the Deployment behind the webhook
        when: vars.restart
        action: kubernetes.restart
        with: { kind: Deployment, namespace: "${vars.hook.namespace}", name: "${vars.hook.deployment}", trial: 30s, within: 2m }
        undo: { none: A restart cannot be undone. }
      - id: work
        ask:
          text: ${vars.hook.name} is bypassed for ${params.period}. Answer when it works again, to end the bypass early.
          who: ["@owner"]
          within: ${params.period}
        on-timeout: continue
    finally:
      - id: closeValidating
        title: Enforce the validating webhook again
        when: vars.hook.validating != ""
        action: kubernetes.apply
        with: { kind: ValidatingWebhookConfiguration, name: "${vars.hook.validating}", force: true,
                manifest: { webhooks: [{ name: "${vars.hook.name}", failurePolicy: Fail }] } }
      - id: closeMutating
        title: Enforce the mutating webhook again
        when: vars.hook.mutating != ""
        action: kubernetes.apply
        with: { kind: MutatingWebhookConfiguration, name: "${vars.hook.mutating}", force: true,
                manifest: { webhooks: [{ name: "${vars.hook.name}", failurePolicy: Fail }] } }

verify:
  - id: passed
    when: params.bypass
    action: kubernetes.list
    with: { kind: Pod, limit: 5000 }
    keep: { count: size(result.items) }
    evidence: The pods after the bypass
    on-failure: continue
  - id: serves
    title: The Deployment behind the webhook has rolled out
    when: vars.hook.deployment != ""
    action: kubernetes.get
    with: { kind: Deployment, namespace: "${vars.hook.namespace}", name: "${vars.hook.deployment}" }
    until: result.ready && result.readyReplicas > 0
    status: ${result.readyReplicas} of ${result.replicas} pods are Ready, and ${result.updatedReplicas} are updated
    every: 10s
    within: 10m
  - id: mended
    finish:
      outcome: done
      verified: false
      message: >-
        ${vars.hook.name} is enforced. Whether it answers was NOT tested: try what it had refused. After a bypass, review what was created
        since ${run.started}.
