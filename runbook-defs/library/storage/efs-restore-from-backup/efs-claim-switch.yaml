block: efs-claim-switch
title: Give a claim another folder of its file system after approval
summary: All pods that use the claim are stopped meanwhile. An undo binds the old volume again.
parameters:
  namespace: { type: name, description: Its namespace }
  claim: { type: name, description: Its name }
  handle: { type: string, description: The volume handle of the folder }
  paused: { type: bool, description: The GitOps tool or operator of the workloads is paused }
steps:
  - { id: present, run: efs-claim-state, with: { namespace: "${params.namespace}", claim: "${params.claim}" } }
  - { id: users, action: kubernetes.users, with: { namespace: "${params.namespace}", of: "PersistentVolumeClaim/${params.claim}" } }
  - id: stoppable
    assert: size(steps.users.others) == 0 && !steps.users.workloads.exists(w, w.startsWith("DaemonSet/"))
    message: >-
      Tasuki stops only Deployments and StatefulSets. Stop the others of ${(steps.users.others + steps.users.workloads).join(", ")}
      yourself, and retry.
    on-failure: hold
  - id: apps
    title: Read each workload
    foreach: { in: steps.users.workloads, as: workload, max: 20 }
    steps:
      - id: app
        action: kubernetes.workload
        with: { namespace: "${params.namespace}", of: "${workload}" }
        keep: { desired: result.desired, managed: 'result.managedBy.tool in ["argocd", "flux", "controller"]' }
      - id: unmanaged
        assert: params.paused || !steps.app.managed
        message: A controller would start the pods of ${workload}, or make an empty claim. Pause it, and start again with "paused" and "folder".
      - id: policy
        when: workload.startsWith("StatefulSet/")
        action: kubernetes.get
        with: { apiVersion: apps/v1, kind: StatefulSet, namespace: "${params.namespace}", name: '${workload.split("/")[1]}' }
        keep: { deletes: 'result.?spec.?persistentVolumeClaimRetentionPolicy.?whenScaled.orValue("") == "Delete"' }
      - id: keepsClaims
        assert: "!steps.policy.deletes.orValue(false)"
        message: Scaling ${workload} down would delete all its claims. Set whenScaled to Retain, and retry.
        on-failure: hold
  - set: { name: '"restored-" + uuid(run.id + string(run.started))', spec: steps.present.spec, claim: steps.present.claim }
  - id: move
    title: Switch the claim
    gate: >-
      Switch ${params.claim} from ${string(vars.spec.csi.volumeHandle)} to ${params.handle}? These are stopped meanwhile:
      ${listed(steps.users.workloads, "none")}. What was written since the backup stays only in the old folder.
    steps:
      - id: fresh
        title: Create a PersistentVolume for the folder
        action: kubernetes.apply
        with:
          kind: PersistentVolume
          name: ${vars.name}
          manifest:
            spec:
              { capacity: "${vars.spec.capacity}", accessModes: "${vars.spec.accessModes}", mountOptions: "${vars.spec.?mountOptions.orValue([])}",
                storageClassName: '${vars.spec.?storageClassName.orValue("")}', persistentVolumeReclaimPolicy: Retain,
                claimRef: { namespace: "${params.namespace}", name: "${params.claim}" },
                csi: { driver: efs.csi.aws.com, volumeHandle: "${params.handle}", volumeAttributes: "${vars.spec.csi.?volumeAttributes.orValue({})}" } }
        undo: { none: It only names the folder. }
      - id: stop
        title: Stop the workloads
        foreach: { in: steps.apps, as: each, max: 20 }
        steps:
          - { id: down, run: workload-scale,
              with: { namespace: "${params.namespace}", workload: "${each.item}", from: "${each.steps.app.desired.value()}", to: 0 } }
      - { id: released, run: claim-released, with: { namespace: "${params.namespace}", claim: "${params.claim}" } }
      - id: swap
        run: claim-replace
        with: { namespace: "${params.namespace}", claim: "${params.claim}", uid: "${vars.claim.uid}", volume: "${vars.claim.volume}",
                like: "${vars.claim.like}", newVolume: "${vars.name}", bytes: "${vars.claim.bytes}" }
      - id: start
        title: Start the workloads
        foreach: { in: steps.apps, as: each, max: 20 }
        steps:
          - { id: up, run: workload-scale,
              with: { namespace: "${params.namespace}", workload: "${each.item}", from: 0, to: "${each.steps.app.desired.value()}" } }
  - id: mounted
    title: The pods have mounted the folder
    foreach: { in: steps.users.workloads, as: workload, max: 20 }
    steps:
      - { id: healthy, run: workload-healthy, with: { namespace: "${params.namespace}", workload: "${workload}", steady: 5s } }
