runbook: kubernetes-secret-rotate
title: Rotate a Kubernetes Secret, and restart its users
category: security
owner: "@platform-sre"
summary: >-
  For a plain Secret, a responder stores the new value, or Tasuki generates one for the key in "generate" after approval. For a Secret
  of External Secrets, a responder changes the value in its store, and Tasuki has it synced after approval. After another approval, it
  restarts the Deployments, StatefulSets and DaemonSets whose pods use the Secret, and checks them. No value enters the history, and the
  old one is never restored. You must revoke the old value, update a copy in Git or Helm, and restart Jobs, other pods and programs that
  read the Secret from the API. To generate a value, or to see that it has changed, Tasuki needs rights on this Secret that you grant yourself.
symptoms: [a Kubernetes Secret has to be rotated, an ExternalSecret has to be synced and its pods restarted]
target: cluster
max-duration: 6h
lock: secret/${params.namespace}/${params.secret}
premise:                                  # checked again after approval; if false, the run ends
  - secret-writable: { namespace: "${params.namespace}", secret: "${params.secret}" }
parameters:
  namespace: { type: name, description: Its namespace }
  secret: { type: name, description: The name of the Secret }
  generate: { type: string, optional: true, pattern: "[-._a-zA-Z0-9]{1,253}",
              description: "A key that gets a random value, such as a session key that nothing outside the cluster knows" }
  stored: { type: bool, default: false, description: "The new value is stored already, so nobody is asked for it" }
  downtime: { type: bool, default: false, description: Accept that serving pods stop before a fresh one runs }
  steady: { type: duration, default: 1m, min: 5s, max: 10m, description: How long fresh pods must stay healthy }

preflight:
  - { id: before, action: kubernetes.secret, with: { namespace: "${params.namespace}", name: "${params.secret}" } }
  - { id: using, action: kubernetes.users, with: { namespace: "${params.namespace}", of: "Secret/${params.secret}" },
      evidence: The workloads that had the old value }

decide:
  - set: { external: steps.before.externalSecret != "" }
  - id: own
    assert: steps.before.controller == ""
    message: ${steps.before.controller} writes ${params.secret}, so rotate it there. For a Certificate, use leaked-secret-rotate.
  - id: mutable
    assert: "!steps.before.fixed"
    message: ${params.secret} is immutable, or its ExternalSecret never refreshes it. Create a new Secret, and deploy its users with that.
  - id: plain
    assert: "!(params.generate.hasValue() && vars.external)"
    message: The ExternalSecret ${steps.before.externalSecret} would overwrite a generated value. Start again without "generate".
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Rotate ${params.secret}
      message: >-
        ${vars.external ? "External Secrets writes" : "No ExternalSecret writes"} ${params.secret}. After the rotation it would restart:
        ${listed(steps.using.workloads, "none")}. Other users, which you must restart: ${listed(steps.using.others, "none")}.

act:
  - id: generated
    when: params.generate.hasValue()
    steps:
      - id: stays
        run: change-would-stay
        with: { namespace: "${params.namespace}", object: "Secret/${params.secret}", field: "/data/${params.generate.value()}" }
      - id: rotate
        title: Generate a new ${params.generate.value()}
        gate: >-
          Give ${params.generate.value()} of ${params.namespace}/${params.secret} a new random value? The old one is lost, and with it whatever
          only that value can decrypt. A server outside that expects the old one will refuse the new one.
        action: kubernetes.rotate-secret
        with: { namespace: "${params.namespace}", name: "${params.secret}", key: "${params.generate.value()}" }
  - id: byHand                            # a generator of External Secrets makes its own
    when: '!params.generate.hasValue() && !params.stored && !(vars.external && steps.before.store == "")'
    ask:
      who: ["@owner"]
      text: >-
        Get a new value from its issuer, and store it in ${listed(steps.before.store, params.namespace + "/" + params.secret)}, or in Git
        if it is deployed from there. Never write it here.
      checklist:
        - The new value is stored.
      within: 2h
  - { id: sync, when: vars.external, run: secret-sync, with: { namespace: "${params.namespace}", secret: "${params.secret}" } }
  - id: consumers
    run: secret-users-restart
    with: { namespace: "${params.namespace}", secret: "${params.secret}", old: '${params.stored ? "" : steps.before.fingerprint}',
            steady: "${params.steady}", downtime: "${params.downtime}" }

verify:
  - id: rotated
    finish:
      outcome: done
      verified: ${steps.consumers.complete}
      message: ${params.secret} is rotated. ${steps.consumers.summary.en} The old value works until you revoke it where it was issued.
