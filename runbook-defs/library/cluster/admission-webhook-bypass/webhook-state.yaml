block: webhook-state
title: Find an admission webhook that fails, and what serves it
parameters:
  webhook: { type: string, description: Its name; empty for the one in the latest error event }
steps:
  - id: events
    action: kubernetes.events
    with: { warnings: true, since: 20m }  # a ReplicaSet tries again at least every 17 minutes
    keep:
      names: result.events.map(e, e.?webhook.orValue("")).filter(name, name != "")
      errors: >-
        result.events.map(e, e.message).filter(m, m.contains('failed calling webhook "' + params.webhook))
        .map(m, m.split('failed calling webhook "')[1])
  - set: { name: 'params.webhook != "" ? params.webhook : steps.events.names[?0].orValue("")' }
  - id: validating
    action: kubernetes.list
    with: { apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration }
    keep:
      found: >-
        flatten(result.items.map(c, c.?webhooks.orValue([]).filter(w, w.name == vars.name && w.failurePolicy == "Fail")
        .map(w, [string(c.metadata.name), string(w.clientConfig.?service.?namespace.orValue("")),
        string(w.clientConfig.?service.?name.orValue(""))])))
  - id: mutating
    action: kubernetes.list
    with: { apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration }
    keep:
      found: >-
        flatten(result.items.map(c, c.?webhooks.orValue([]).filter(w, w.name == vars.name && w.failurePolicy == "Fail")
        .map(w, [string(c.metadata.name), string(w.clientConfig.?service.?namespace.orValue("")),
        string(w.clientConfig.?service.?name.orValue(""))])))
  - set: { hook: '(steps.validating.found + steps.mutating.found + [["", "", ""]])[0]' }
  - when: vars.hook[2] != ""              # otherwise it is called by a URL
    steps:
      - id: service
        action: kubernetes.list
        with: { kind: Service, namespace: "${vars.hook[1]}", fields: "metadata.name=${vars.hook[2]}" }
        keep: { selectors: "result.items.map(s, s.selector).filter(s, size(s) > 0)" }
      - id: backend
        action: kubernetes.list
        with: { kind: Deployment, namespace: "${vars.hook[1]}" }
        keep:
          found: >-
            result.items.filter(d, steps.service.selectors.exists(s, s.all(k, d.selector[?k].orValue("") == s[k])))
outputs:
  name: vars.name
  validating: steps.validating.found.map(h, h[0])[?0].orValue("")   # the configurations in which it has the policy Fail
  mutating: steps.mutating.found.map(h, h[0])[?0].orValue("")
  error: (steps.events.errors + [""])[0].split('"', 2)[?1].orValue("").replace(":", "", 1).trim()
  namespace: vars.hook[1]
  deployment: steps.backend.found.orValue([]).map(d, d.name)[?0].orValue("")
  ready: sum(steps.backend.found.orValue([]).map(d, d.readyReplicas))
  blocks: >-
    vars.hook[0] != ""
    && (size(steps.events.errors) > 0 || steps.backend.found.orValue([]).all(d, d.readyReplicas == 0))
