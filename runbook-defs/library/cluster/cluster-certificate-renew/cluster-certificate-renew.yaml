runbook: cluster-certificate-renew
title: Renew an expiring or expired certificate
category: cluster
owner: "@platform-sre"
summary: >-
  After approval, has cert-manager reissue a certificate, or approves a kubelet's serving certificate request if it
  contains only the names that EC2 has for the node. Neither can be undone. For ACM and client certificates it reports
  what the renewal needs, and changes nothing. You must restart anything that does not reload its certificate. AWS manages the certificates of
  the EKS API server and etcd: use eks-api-unreachable.
symptoms: [x509 certificate has expired, certificate expires soon, kubectl logs fails with a TLS error]
target: cluster
lock: certificate/${params.certificate}
premise:                                  # checked again after approval; if false, the run ends
  - certificate-due: { certificate: "${params.certificate}" }
parameters:
  certificate:
    type: string
    pattern: Client|(Node|Client|[-a-z0-9]+)/[-a-z0-9.]+|arn:[-a-z]+:acm:[-a-z0-9]+:[0-9]{12}:certificate/[-0-9a-f]+
    description: NAMESPACE/NAME of cert-manager, Node/NAME for a kubelet, Client or Client/NODE for a client certificate, or an ARN of ACM
  host: { type: name, optional: true, description: Must serve the new certificate of cert-manager on port 443 }
triggers:
  - source: any
    when: alert.failure == "certificate"
    target: ${alert.object.cluster}
    with: { certificate: "${alert.object.namespace}/${alert.object.certificate}" }
    start: propose
  - source: any
    when: alert.failure == "kubelet-server-certificate"
    target: ${alert.object.cluster}
    with: { certificate: "Node/${alert.object.nodeName}" }
    start: propose
  - source: any
    when: alert.failure == "client-certificate"
    target: ${alert.object.cluster}
    with: { certificate: Client }
  - source: any
    when: alert.failure == "kubelet-client-certificate"
    target: ${alert.object.cluster}
    with: { certificate: "Client/${alert.object.node}" }
  - source: eventbridge
    when: alert.name in ["ACM Certificate Approaching Expiration", "ACM Certificate Expired"]
    target: ${alert.account}
    with: { certificate: "${alert.resources[0]}" }

preflight:
  - { id: ofAcm, when: params.certificate.startsWith("arn:"), run: acm-finding, with: { arn: "${params.certificate}" } }
  - { id: ofClient, when: params.certificate.startsWith("Client"), run: client-certificate-finding,
      with: { node: '${params.certificate.split("/")[?1].orValue("")}' } }
  - { id: it, run: certificate-state, with: { certificate: "${params.certificate}" } }
  - set: { place: params.certificate.split("/"), kubelet: params.certificate.startsWith("Node/") }
  - id: well
    when: "!steps.it.due"
    finish:
      outcome: no-action
      message: >-
        ${params.certificate} is not due, and no request waits (expiry: ${listed(steps.it.ends, "unknown")}). If clients see an
        old certificate, restart what serves it.
  - when: vars.kubelet
    steps:
      - { id: node, action: kubernetes.get, with: { kind: Node, name: "${vars.place[1]}" } }
      - id: onEc2
        assert: steps.node.instanceId != ""
        message: ${vars.place[1]} is not an EC2 instance, so check the names in ${steps.it.request} manually.
      - id: instance                      # not the node's own addresses: its kubelet writes those
        action: aws.call
        with: { service: ec2, operation: DescribeInstances, params: { instanceIds: ["${steps.node.instanceId}"] } }
        keep:
          names: >-
            distinct(flatten(flatten(result.reservations.map(r, r.instances)).map(i, [i.privateDnsName, i.publicDnsName,
            i.privateIpAddress, i.publicIpAddress, i.ipv6Address]
            + i.networkInterfaces.map(n, n.privateIpAddress)))).filter(n, n != "")

decide:
  - id: underWay
    when: steps.it.issuing
    finish:
      outcome: handed-over
      message: >-
        cert-manager is issuing ${params.certificate} already (expiry: ${listed(steps.it.ends, "unknown")}): ${steps.it.says}. Asking
        again would not help. Check its Challenges and its issuer: cmctl status certificate -n ${vars.place.join(" ")}
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Renew ${params.certificate}
      finding:
        object: ${params.certificate}
        cause: >-
          ${params.certificate} is overdue (expiry: ${listed(steps.it.ends, "unknown")}): ${steps.it.says}${steps.it.request}.
        advice: It would have cert-manager renew it, or for a node approve that request. Check why that did not happen by itself.

protect:
  - id: before
    action: kubernetes.events
    with: { name: "${vars.place[1]}", since: 1d }
    keep: { count: result.count }
    evidence: Events of the certificate or node

act:
  - id: renew
    title: Have cert-manager issue the certificate
    when: "!vars.kubelet"
    gate: Reissue ${params.certificate}? It counts against the rate limits of its issuer.
    action: certmanager.renew
    with: { namespace: "${vars.place[0]}", certificate: "${vars.place[1]}" }
  - id: approve
    title: Approve the kubelet's request
    when: vars.kubelet
    gate: Give the kubelet of ${vars.place[1]} a serving certificate?
    action: kubernetes.csr-decide
    with:
      request: ${steps.it.request}
      decision: approve
      signer: kubernetes.io/kubelet-serving
      requester: system:node:${vars.place[1]}
      names: ${["system:node:" + vars.place[1]] + steps.instance.names.orValue([])}

verify:
  - id: signed
    title: The request is signed
    when: vars.kubelet
    action: kubernetes.get
    with: { apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, name: "${steps.it.request}" }
    keep: { signed: result.?status.?certificate.hasValue() }
    until: result.signed
    status: '${result.signed ? "the request is signed" : "the signer has issued no certificate yet"}'
    every: 5s
    within: 5m
  - id: served
    title: The host shows the new certificate
    when: params.host.hasValue() && steps.renew.notAfter.orValue("") != ""
    action: tls.inspect
    with: { host: "${params.host.value()}" }
    until: result.notAfter >= timestamp(steps.renew.notAfter.value())
    status: >-
      ${result.serial == "" ? "the host shows no certificate: " + result.error : "the host shows a certificate that expires at " +
      string(result.notAfter)}
    within: 10m
  - id: verified
    finish:
      outcome: done
      message: >-
        ${params.certificate} has a new certificate. ${state.served == "done" ? "The host shows it." : "Whether clients are served it was
        NOT checked: restart what does not reload it."}
