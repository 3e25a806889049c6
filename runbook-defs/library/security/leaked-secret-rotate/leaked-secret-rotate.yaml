runbook: leaked-secret-rotate
title: Replace a secret or a TLS key that has leaked
category: security
owner: "@platform-sre"
summary: >-
  Saves who has read the secret, if CloudTrail recorded it. After approval, Secrets Manager rotates the secret, or cert-manager
  issues a certificate with a new key. For a secret without rotation, a responder stores the new value. Then it restarts the
  Deployments that you specify, and waits until a responder has revoked the old value. No value enters the history, and the old one
  is never restored. For an IAM access key, use compromised-identity-contain. With "syncedTo", it has External Secrets copy the new
  value, and restarts exactly the users of that Secret. For other Kubernetes Secrets, use kubernetes-secret-rotate. The change role
  also needs lambda:InvokeFunction on your rotation functions, which tasuki permissions cannot list.
symptoms:
  - password or API token was pushed to GitHub
  - secret has leaked and must be rotated
  - private key of a certificate was stolen
target: account
region: ${params.region}
max-duration: 6h                          # waits, holds and waiting for responders do not count
lock: secret/${params.secret}${params.certificate}
premise:                                  # checked again after approval; if false, the run ends
  - secret-not-rotated: { secret: "${params.secret}" }
parameters:
  secret: { type: string, default: "", max: 512, description: Name or ARN in Secrets Manager }
  certificate: { type: string, default: "", pattern: "[-a-z0-9.]*", description: Or a Certificate of cert-manager }
  cluster: { type: cluster, optional: true, description: Of the certificate and the Deployments }
  namespace: { type: name, default: default, description: Their namespace }
  restart: { type: list, of: name, default: [], max: 20, description: Deployments that read it only at startup }
  syncedTo: { type: name, optional: true, description: The Kubernetes Secret that External Secrets copies it to }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
triggers:
  - source: guardduty                     # no finding names the secret, so the diagnosis asks for it
    when: >-
      alert.name.matches("^CredentialAccess:RDS/.*Successful")
      && (alert.severity != "low" || !alert.name.endsWith("AnomalousBehavior.SuccessfulLogin"))
    target: ${alert.account}
    with: { region: "${alert.region}" }

steps:
  # Diagnose.
  - when: (params.secret == "") == (params.certificate == "")
    finish:
      outcome: handed-over
      message: >-
        Find out what has leaked, such as the login that the finding names, and specify either "secret" or
        "certificate".
  - assert: params.cluster.hasValue() || (params.certificate == "" && size(params.restart) == 0 && !params.syncedTo.hasValue())
    message: A certificate, Deployments and "syncedTo" need "cluster".
  - id: copy
    when: params.syncedTo.hasValue()
    target: ${params.cluster.value()}
    action: kubernetes.secret
    with: { namespace: "${params.namespace}", name: "${params.syncedTo.value()}" }
  - id: follows
    assert: steps.copy.optMap(c, c.externalSecret != "" && !c.fixed).orValue(true)
    message: No ExternalSecret refreshes ${params.namespace}/${params.syncedTo.value()}, so its users would keep a value that stops working.

  # Replace. Each of these two has its own finding and approval.
  - id: secret
    when: params.secret != ""
    run: secret-replace
    with: { secret: "${params.secret}" }
  - id: key
    when: params.certificate != ""
    target: ${params.cluster.value()}
    run: secret-key-reissue
    with: { namespace: "${params.namespace}", certificate: "${params.certificate}" }
  - when: params.syncedTo.hasValue()
    target: ${params.cluster.value()}
    steps:
      - { id: sync, run: secret-sync, with: { namespace: "${params.namespace}", secret: "${params.syncedTo.value()}" } }
      - { id: readers, run: secret-users-restart,
          with: { namespace: "${params.namespace}", secret: "${params.syncedTo.value()}", old: "${steps.copy.fingerprint.value()}" } }
  - set: { restarted: 'steps.readers.summary.orValue(translated(""))' }
  - id: consumers
    title: Restart the Deployments that still use the old value
    when: size(params.restart) > 0
    gate: >-
      Restart ${params.restart.join(", ")} in ${params.namespace}, one after the other? If an operator copies the secret
      into the cluster, approve only once it has copied the new one.
    target: ${params.cluster.value()}
    foreach: { in: params.restart, as: name, max: 20 }
    steps:
      - id: restart
        title: Restart ${name}
        action: kubernetes.restart
        with: { kind: Deployment, namespace: "${params.namespace}", name: "${name}", all: true, trial: 1m }
        undo: { none: A restart cannot be undone. }
      - { id: healthy, run: workload-healthy,
          with: { namespace: "${params.namespace}", workload: "Deployment/${name}", steady: 5s } }

  # A new value does not make the old one invalid.
  - id: revoked
    ask:
      who: ["@owner"]
      text: >-
        ${params.secret}${params.certificate} is new, but the leaked one may still work. Revoke the token or certificate
        where it was issued. A rotation with two alternating users keeps the old password: rotate once more,
        and then restart what uses it again. ${vars.restarted.en}
      checklist:
        - The old value was tested and is rejected.
        - Sessions that were opened with it are ended.
      fields:
        proof: { type: string, max: 300, description: A ticket or URL with the proof; never the value }
      within: 4h
  - finish:
      outcome: done
      message: >-
        ${params.secret}${params.certificate} is replaced, and ${steps.revoked.by} has revoked the old one
        (${steps.revoked.proof}). Check what was done with it, and close the leak.
