test: admission-webhook-bypass
given:
  target: { name: prod-a }
  answers:
    control: {}
    events: { events: [{ message: 'Internal error occurred: failed calling webhook "check.example.com": no endpoints' }] }
    validating:
      items:
        - metadata: { name: policy }
          webhooks:
            - { name: other.example.com, failurePolicy: Fail, clientConfig: { url: "https://other.example.com" } }
            - { name: check.example.com, failurePolicy: Fail, clientConfig: { service: { namespace: policy, name: hook } } }
    mutating:
      items:
        - metadata: { name: inject }
          webhooks: [{ name: check.example.com, failurePolicy: Fail, clientConfig: { url: "https://hook.example.com" } }]
    service: { items: [{ selector: { app: hook } }] }
    backend: { items: [{ name: audit, selector: { app: audit }, readyReplicas: 1 }, { name: hook, selector: { app: hook } }] }
    before: {}
    passed: {}
    serves: { ready: true, readyReplicas: 2 }
  responders: [{ at: mend, by: hanako, approve: true }, { at: mend, by: taro, approve: true }]
cases:
  - name: diagnose finds the webhook by the events
    mode: diagnose
    responders: []
    expect: { outcome: done, ran: [], message: "check.example.com refuses requests: no endpoints. It would restart its Deployment (hook;" }
  - name: without bypass no webhook is changed
    responders: [{ at: restartOnly, by: hanako, approve: true }]
    expect: { outcome: done, verified: false, ran: [restartOnly], finally: [] }
  - name: a bypass ends by itself
    params: { bypass: true }
    more-responders: [{ at: work, silent: true }]
    expect:
      outcome: done
      ran: [openValidating, openMutating, restart]
      finally: [closeValidating, closeMutating]
      inputs: { openValidating: { name: policy, manifest: { webhooks: [{ name: check.example.com, failurePolicy: Ignore }] } } }
  - name: a failure closes the bypass without waiting for anybody
    params: { bypass: true }
    answers: { restart: { error: denied } }
    expect: { outcome: failed, finally: [closeValidating, closeMutating] }
  - name: an abort closes the bypass
    params: { bypass: true, restart: false }
    more-responders: [{ at: work, by: taro, choose: abort, reason: too risky }]
    expect: { outcome: aborted, finally: [closeValidating, closeMutating] }
  - name: a webhook behind a URL has nothing to restart
    answers: { validating: {} }
    responders: []
    expect: { outcome: refused, ran: [], message: Specify "bypass" }
  - name: without a complaint nothing is done
    answers: { events: {} }
    responders: []
    expect: { outcome: no-action, ran: [] }
  - name: the webhook recovers before approval
    params: { bypass: true }
    answers:
      webhook-blocks/hook/events: [{ events: [{ message: 'failed calling webhook "check.example.com": EOF' }] }, {}]
    expect: { outcome: no-action, ran: [], message: no longer blocks requests }
  - name: errors of the API propose it
    alert: { name: KubeAPIErrorBudgetBurn, labels: { cluster: prod-a } }
    expect: { starts: { target: prod-a, start: propose } }
  - name: a bypass that a controller would revert is handed over
    params: { bypass: true }
    answers: { control: { reverts: true, where: { en: "The manifest is in platform.git." } } }
    responders: []
    expect: { outcome: handed-over, message: platform.git, ran: [] }
  - name: so is one of which only the mutating half would be reverted
    params: { bypass: true }
    answers: { mutatingStays/control: { reverts: true, where: { en: "The manifest is in platform.git." } } }
    responders: []
    expect: { outcome: handed-over, message: MutatingWebhookConfiguration/inject, ran: [] }
