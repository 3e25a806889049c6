block: certificate-state
title: Read a certificate of cert-manager, or a kubelet's requests for one
parameters:
  certificate: { type: string, description: NAMESPACE/NAME or Node/NAME }
steps:
  - set: { place: params.certificate.split("/") }
  - id: issued
    when: vars.place[0] != "Node"
    action: kubernetes.get
    with: { apiVersion: cert-manager.io/v1, kind: Certificate, namespace: "${vars.place[0]}", name: "${vars.place[1]}" }
    keep:
      ends: string(result.?status.?notAfter.orValue(""))
      due: >-
        !result.?status.?conditions.orValue([]).exists(c, c.type == "Ready" && c.status == "True")
        || result.?status.?renewalTime.optMap(t, timestamp(string(t)) < now).orValue(true)
      issuing: result.?status.?conditions.orValue([]).exists(c, c.type == "Issuing" && c.status == "True")
      says: result.?status.?conditions.orValue([]).map(c, string(c.?message.orValue(""))).filter(m, m != "").join("; ")
  - id: requests
    when: vars.place[0] == "Node"
    action: kubernetes.list
    with: { apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, limit: 5000,
            fields: spec.signerName=kubernetes.io/kubelet-serving }
    keep:                                 # a kubelet waits only for its newest request
      newest: >-
        sort(["  "] + result.items.filter(r, r.spec.username == "system:node:" + vars.place[1])
        .map(r, string(r.metadata.creationTimestamp) + " " + string(r.metadata.name)
        + (size(r.?status.?conditions.orValue([])) == 0 ? " open" : " decided")))
  - set: { last: '(["  "] + steps.requests.newest.orValue([]))[size(steps.requests.newest.orValue([]))].split(" ")' }
outputs:
  due: steps.issued.due.orValue(vars.last[2] == "open")
  ends: steps.issued.ends.orValue("")
  issuing: steps.issued.issuing.orValue(false)
  says: steps.issued.says.orValue("")
  request: vars.last[1]
