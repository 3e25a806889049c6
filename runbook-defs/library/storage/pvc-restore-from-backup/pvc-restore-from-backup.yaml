runbook: pvc-restore-from-backup
title: Restore a claim from a snapshot
category: storage
owner: "@platform-sre"
summary: >-
  After approval, stops all pods of the workload, recreates its claim from a VolumeSnapshot or an EBS snapshot (including one from
  AWS Backup), starts the pods, and asks a responder to check the data. The old volume is kept until someone deletes it, and an undo
  returns to it. It refuses a snapshot of another claim or volume unless "takenOf" names that source, and a workload whose pods do
  not use the claim. The new claim has none of the old one's labels and annotations. If the claim was deleted, create an empty one
  first. For EFS, use efs-restore-from-backup. Sets of volumes that must be consistent with each other, and malware scans need
  manual work.
symptoms:
  - data on a volume is corrupt
  - files were deleted
  - restore a PVC from a snapshot or backup
  - a persistent volume has to go back to an earlier state
target: cluster
max-duration: 8h
lock: ["claim/${params.namespace}/${params.claim}", "workload/${params.namespace}/${params.workload}"]
premise:                                  # checked again after approval; if false, the run ends
  - snapshot-usable: { namespace: "${params.namespace}", snapshot: "${params.snapshot}" }
parameters:
  namespace: { type: name, description: Its namespace }
  claim: { type: name, description: The PersistentVolumeClaim }
  workload: { type: string, pattern: "(Deployment|StatefulSet)/[-a-z0-9.]+", description: "The workload that uses it, such as StatefulSet/db" }
  snapshot: { type: name, description: A VolumeSnapshot in the namespace; or snap-ID of EBS }
  takenOf: { type: string, default: "", max: 253,
             description: "To accept a snapshot of another claim or volume: its name or vol-ID, or unknown" }
  paused: { type: bool, default: false, description: You have paused the GitOps tool or operator that manages the workload }
  steady: { type: duration, default: 5m, min: 5s, max: 1h, description: "Under 1m, it waits one minute instead of 15 for the harm to end" }

preflight:
  - { id: source, run: snapshot-state, with: { namespace: "${params.namespace}", snapshot: "${params.snapshot}" } }
  - { id: app, action: kubernetes.workload, with: { namespace: "${params.namespace}", of: "${params.workload}" } }
  - id: old
    action: kubernetes.get
    with: { apiVersion: v1, kind: PersistentVolumeClaim, namespace: "${params.namespace}", name: "${params.claim}" }
    evidence: The claim before the restore
    keep:
      uid: string(result.metadata.uid)
      volume: string(result.spec.?volumeName.orValue(""))
      class: string(result.spec.?storageClassName.orValue(""))
      bytes: int(quantity(string(result.spec.resources.requests.storage)))
      like: >-
        [string(result.spec.?storageClassName.orValue("")), string(result.spec.?volumeMode.orValue("Filesystem")),
        string(result.spec.resources.requests.storage), result.spec.accessModes.map(m, string(m)).join(",")].join(" ")
  - id: disk
    when: steps.source.ebs && steps.old.volume != ""
    action: kubernetes.get
    with: { kind: PersistentVolume, name: "${steps.old.volume}" }
    keep: { id: 'result.volumeId.substring(result.volumeId.lastIndexOf("/") + 1)' }
  - id: storage                           # Auto Mode has a driver of its own, and a driver restores only its own snapshots
    title: Read which driver makes the claim's volumes
    when: steps.source.ebs && steps.old.class != ""
    action: kubernetes.get
    with: { apiVersion: storage.k8s.io/v1, kind: StorageClass, name: "${steps.old.class}" }
    keep: { driver: 'string(result.provisioner).replace("kubernetes.io/aws-ebs", "ebs.csi.aws.com")' }
  - id: pods
    action: kubernetes.list
    with: { kind: Pod, namespace: "${params.namespace}", selector: "${steps.app.selector}", limit: 5000 }
    keep: { use: "result.items.exists(p, params.claim in p.claims)" }
  - id: policy
    when: params.workload.startsWith("StatefulSet/")
    action: kubernetes.get
    with: { apiVersion: apps/v1, kind: StatefulSet, namespace: "${params.namespace}", name: '${params.workload.split("/")[1]}' }
    keep: { deletes: 'result.?spec.?persistentVolumeClaimRetentionPolicy.?whenScaled.orValue("") == "Delete"' }

decide:
  - id: usable
    assert: steps.source.ready && steps.old.volume != ""
    message: ${params.snapshot} is not ready or is archived, or ${params.claim} has no volume.
  - set: { own: steps.disk.id.orValue(params.claim), of: 'listed(steps.source.of, "unknown")' }
  - id: ofThisClaim
    assert: 'params.takenOf == "" ? steps.source.of != "" && steps.source.of == vars.own : params.takenOf == vars.of'
    message: >-
      The source of ${params.snapshot} is ${vars.of}, and ${listed(params.takenOf, vars.own)} was expected. Choose a snapshot of
      ${params.claim}. If you do want the data of this one there, start again with takenOf=${vars.of}.
  - id: ofThisWorkload
    assert: steps.pods.use || steps.app.desired == 0
    message: No pod of ${params.workload} uses ${params.claim}. Name the workload that does.
  - id: keepsClaims
    assert: "!steps.policy.deletes.orValue(false)"
    message: Scaling ${params.workload} down would delete all its claims. Set whenScaled to Retain first.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      message: >-
        ${params.snapshot} is ready; it was taken at ${steps.source.at} of ${listed(steps.source.of, "an unknown volume")}. It would
        stop the ${counted(steps.app.desired, "pod")} of ${params.workload}, and restore ${params.claim}. Check whether it is from
        before the damage.
  - id: unmanaged
    assert: params.paused || !(steps.app.managedBy.tool in ["argocd", "flux", "controller"])
    message: ${steps.app.managedBy.tool} would start the pods, or make an empty claim. Pause it, and specify "paused".

act:
  - id: restore
    gate: >-
      Stop ${params.workload}, and set ${params.claim} back to ${steps.source.at}? What was written since then stays only on
      the old volume ${steps.old.volume}. The snapshot is of ${listed(steps.source.of, "an unknown volume")}${vars.of == vars.own
      ? "" : ", NOT of the present volume of this claim"}.
    guards:
      - snapshot-usable: { namespace: "${params.namespace}", snapshot: "${params.snapshot}", at: "${steps.source.at}" }
    steps:
      - id: fromEbs
        when: steps.source.ebs
        run: snapshot-import
        with: { namespace: "${params.namespace}", snapshot: "${params.snapshot}", driver: '${steps.storage.driver.orValue("ebs.csi.aws.com")}' }
      - id: down
        run: workload-scale
        with: { namespace: "${params.namespace}", workload: "${params.workload}", from: "${steps.app.desired}", to: 0 }
      - { id: released, run: claim-released, with: { namespace: "${params.namespace}", claim: "${params.claim}" } }
      - id: swap
        run: claim-replace
        with:
          { namespace: "${params.namespace}", claim: "${params.claim}", uid: "${steps.old.uid}", volume: "${steps.old.volume}",
            like: "${steps.old.like}", snapshot: "${params.snapshot}", bytes: "${max([steps.old.bytes, steps.source.bytes])}" }
      - id: up
        run: workload-scale
        with: { namespace: "${params.namespace}", workload: "${params.workload}", from: 0, to: "${steps.app.desired}" }

verify:
  - id: running
    title: The pods are available
    action: kubernetes.workload
    with: { namespace: "${params.namespace}", of: "${params.workload}" }
    keep:
      done: result.done
      available: result.available
      desired: result.desired
    until: result.done
    status: ${result.available} of ${result.desired} pods are available
    every: 10s
    within: 30m
  - id: check
    ask:
      text: >-
        Is the data in ${params.claim} right? The pods serve already, and first reads are slow. If it is not right, undo
        this run to get the old volume back. What was written since the restore is then lost.
      who: ["@owner"]
      within: 4h
  - id: harm
    run: harm-is-gone
    with: { namespace: "${params.namespace}", workload: "${params.workload}", steady: "${params.steady}" }
  - id: mended
    finish:
      outcome: done
      verified: ${steps.harm.gone}
      message: ${params.claim} is restored. ${steps.harm.summary.en} Delete the old volume ${steps.old.volume} once nobody needs it.
