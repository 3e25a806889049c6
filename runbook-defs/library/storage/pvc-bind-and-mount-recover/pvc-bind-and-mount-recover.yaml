runbook: pvc-bind-and-mount-recover
title: Get a claim bound and its volume mounted
category: storage
owner: "@platform-sre"
summary: >-
  Finds out why a claim is not bound, or why pods wait for its volume. After approval, it deletes an attachment to a node
  that no longer exists, once EC2 confirms that the volume is free. Or it restarts an unresponsive CSI controller, which
  needs "may-change: [kube-system]". Neither can be undone. It never forces a detach or removes a finalizer.
  StorageClasses, the driver's IAM role, zones and EFS mount targets are reported but need manual work.
symptoms: [PVC stays Pending, FailedAttachVolume, FailedMount, pod hangs in ContainerCreating, volume node affinity conflict]
target: cluster
max-duration: 45m
lock: claim/${params.namespace}/${params.claim}
premise:                                  # checked again after approval; if false, the run ends
  - claim-stuck: { namespace: "${params.namespace}", claim: "${params.claim}" }
parameters:
  namespace: { type: name, description: Its namespace }
  claim: { type: name, description: Name of the PersistentVolumeClaim }
  trial: { type: duration, default: 1m, min: 1s, max: 10m, description: How long a fresh pod must stay Ready before serving pods are replaced }
triggers:
  - source: any
    when: alert.failure == "claim-pending"
    target: ${alert.object.cluster}
    with: { namespace: "${alert.object.namespace}", claim: "${alert.object.claim}" }
    start: propose

preflight:
  - { id: it, run: claim-state, with: { namespace: "${params.namespace}", claim: "${params.claim}" } }

decide:
  - set: { stale: size(steps.it.stale) > 0, controller: 'steps.it.provisioner + "-csi-controller"' }
  - id: well
    when: "!steps.it.stuck"
    finish: { outcome: no-action, message: "${params.claim} is bound, and no pod waits for it." }
  - id: deadNode
    when: steps.it.deadNode != ""
    finish:
      outcome: handed-over
      message: The volume of ${params.claim} is attached to ${steps.it.deadNode}, which is NotReady.
      next: node-volumes-release
      with: { node: "${steps.it.deadNode}" }
  - id: unbound
    when: "!steps.it.claim.ready && steps.it.silentDriver == ''"
    finish:
      outcome: handed-over
      message: >-
        ${params.claim} is ${steps.it.claim.phase}. Its StorageClass: ${listed(steps.it.claim.storageClass, "none")}. Last
        warning: ${listed(steps.it.warning, "none")}. Check whether the class exists, and the IAM role and KMS key of its
        driver. Without a warning it may only wait for its first pod: use pod-pending-resolve.
  - id: unmounted
    when: steps.it.claim.ready && !vars.stale
    finish:
      outcome: handed-over
      message: >-
        ${params.claim} is bound, and pods wait. Last warning: ${listed(steps.it.warning, "none")}. "Node affinity conflict":
        add a node in the volume's zone. "Multi-Attach": another pod still uses it. EFS: look for a mount target in the
        node's zone, whose security group admits port 2049. A damaged file system: use pvc-restore-from-backup.
  - id: findingStale
    when: run.mode == "diagnose" && vars.stale
    finish:
      outcome: done
      fix: Delete the stale attachment of ${params.claim}
      finding:
        object: PersistentVolumeClaim/${params.claim}
        cause: The volume of ${params.claim} counts as attached to ${steps.it.stale[0].nodeName}, which no longer exists.
        advice: It would delete that attachment. Check why the CSI controller has not.
  - id: findingSilent
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Restart ${vars.controller}
      finding:
        object: PersistentVolumeClaim/${params.claim}
        cause: ${params.claim} is not bound, and ${vars.controller} has reported nothing.
        advice: It would restart that controller. Check whether it is installed, and its logs.

protect:
  - id: before
    action: kubernetes.get
    with: { apiVersion: v1, kind: PersistentVolumeClaim, namespace: "${params.namespace}", name: "${params.claim}" }
    keep: { uid: 'result.?metadata.?uid.orValue("")' }
    evidence: The claim before any change

act:
  - id: detach
    title: Delete the attachment to the node that is gone
    when: vars.stale
    gate: ${steps.it.stale[0].nodeName} no longer exists. Delete its attachment of ${steps.it.claim.volume}? The data stays.
    guards:
      - claim-unused: { volume: "${steps.it.claim.volume}" }
    action: kubernetes.delete
    with: { kind: VolumeAttachment, name: "${steps.it.stale[0].name}", uid: "${steps.it.stale[0].uid}" }
    undo: { none: Kubernetes attaches the volume where its pod is. }
  - id: released
    assert: steps.detach.gone.orValue(true)
    message: The CSI controller does not release the attachment. Check its logs; do not remove the finalizer.
    on-failure: hold
  - id: restart
    title: Restart the CSI controller
    when: "!vars.stale"
    gate: Restart ${vars.controller}? Mounted volumes are not touched.
    lock: workload/kube-system/Deployment/${vars.controller}
    action: kubernetes.restart
    with: { kind: Deployment, namespace: kube-system, name: "${vars.controller}", trial: "${params.trial}" }
    undo: { none: A restart cannot be undone. }

verify:
  - id: bound
    title: The claim is bound
    action: kubernetes.get
    with: { kind: PersistentVolumeClaim, namespace: "${params.namespace}", name: "${params.claim}" }
    until: result.ready
    status: the claim is ${result.phase}
    every: 10s
    within: 10m
  - id: mounted
    title: No pod waits for it
    action: kubernetes.list
    with: { kind: Pod, namespace: "${params.namespace}", fields: status.phase=Pending }
    keep: { waiting: "size(result.items.filter(p, params.claim in p.claims))" }
    until: result.waiting == 0
    status: 'Pending pods that use the claim: ${result.waiting}'
    every: 10s
    within: 15m
  - id: recovered
    when: run.mode == "execute"
    finish:
      outcome: done                       # the harm is the claim or the pod that waits; a responder may have skipped its check
      verified: ${state.bound == "done" && state.mounted == "done"}
      message: >-
        Before the change, ${params.claim} ${vars.stale ? "kept pods waiting" : "was not bound"}.
        ${state.bound == "done" && state.mounted == "done" ? "Now it is bound, and no pod waits for it."
        : "Check that it is bound now, and that its pods have started."}
