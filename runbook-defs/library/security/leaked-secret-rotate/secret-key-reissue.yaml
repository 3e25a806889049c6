block: secret-key-reissue
title: Have cert-manager issue a certificate with a new key after approval
summary: Ends the run in diagnose mode.
parameters:
  namespace: { type: name, description: Its namespace }
  certificate: { type: string, description: Its name }
steps:
  - id: wanted
    action: kubernetes.get
    with: { apiVersion: cert-manager.io/v1, kind: Certificate, namespace: "${params.namespace}", name: "${params.certificate}" }
    evidence: The Certificate before it is reissued
    keep:
      policy: string(result.?spec.?privateKey.?rotationPolicy.orValue(""))
      issuer: string(result.?spec.?issuerRef.?name.orValue(""))
      ends: string(result.?status.?notAfter.orValue(""))
  - assert: steps.wanted.policy == "Always"    # left out, it means Never before cert-manager 1.18
    message: >-
      A renewal of ${params.certificate} might keep the leaked key. Set spec.privateKey.rotationPolicy to Always first.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Issue ${params.certificate} with a new key
      finding:
        object: ${params.certificate}
        cause: >-
          The leaked key of ${params.certificate} is valid until ${steps.wanted.ends} unless ${steps.wanted.issuer} revokes it.
        advice: It would issue a certificate with a new key. Save the old serial number, and check clients that pin the key.
  - id: reissue
    title: Issue ${params.certificate} with a new key
    gate: Issue ${params.certificate} with a new key? Save the old certificate first, since you need it to revoke it.
    action: certmanager.renew
    with: { namespace: "${params.namespace}", certificate: "${params.certificate}" }
