block: claim-state
title: Read a claim, the pods that wait for it, and where its volume is attached
parameters:
  namespace: { type: name, description: Its namespace }
  claim: { type: name, description: Its name }
steps:
  - { id: claim, action: kubernetes.get, with: { kind: PersistentVolumeClaim, namespace: "${params.namespace}", name: "${params.claim}" } }
  - id: pods
    action: kubernetes.list
    with: { kind: Pod, namespace: "${params.namespace}", limit: 5000 }
    keep: { waiting: 'result.items.filter(p, params.claim in p.claims && p.phase == "Pending").map(p, p.name)' }
  - id: events
    action: kubernetes.events
    with: { namespace: "${params.namespace}" }
    keep:
      warnings: >-
        result.events.filter(e, e.type == "Warning" && e.about.split("/")[?1].orValue("") in steps.pods.waiting + [params.claim]
        && (steps.claim.ready || e.about.startsWith("PersistentVolumeClaim"))).map(e, e.message)
      silent: >-                          # "Waiting for a volume to be created … by the external provisioner 'NAME' …"
        result.events.filter(e, e.reason == "ExternalProvisioning" && e.about.endsWith("/" + params.claim))
        .map(e, e.message.contains("ebs.csi.aws.com") ? "ebs" : e.message.contains("efs.csi.aws.com") ? "efs" : "")
  - id: attachments
    action: kubernetes.list
    with: { kind: VolumeAttachment, limit: 5000 }
    keep: { own: 'result.items.filter(a, steps.claim.volume != "" && a.volume == steps.claim.volume)' }
  - id: nodes
    action: kubernetes.list
    with: { kind: Node, limit: 5000 }
    keep:
      gone: steps.attachments.own.filter(a, !result.items.exists(n, n.name == a.nodeName))
      dead: steps.attachments.own.filter(a, result.items.exists(n, n.name == a.nodeName && !n.ready)).map(a, a.nodeName)
outputs:
  claim: steps.claim
  stuck: "!steps.claim.ready || size(steps.pods.waiting) > 0"
  warning: steps.events.warnings[?0].orValue("")
  silentDriver: 'steps.claim.ready || size(steps.events.warnings) > 0 ? "" : steps.events.silent[?0].orValue("")'
  provisioner: steps.events.silent[?0].orValue("")  # the same name, which does not depend on having read all events
  stale: steps.nodes.gone                 # attachments to nodes that no longer exist
  deadNode: steps.nodes.dead[?0].orValue("")
