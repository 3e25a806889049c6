runbook: volume-capacity-iops-recover
title: Grow a volume that is full or too slow
category: storage
owner: "@platform-sre"
summary: >-
  After approval, takes a snapshot of a full EBS volume and grows its claim by 50 % while the pod runs. A volume cannot
  shrink again, and the snapshot stays. With need=speed it also takes a snapshot, and raises the IOPS and throughput of
  gp3, io1 or io2. It switches EFS that lacks burst credits to elastic throughput, without a snapshot. It deletes no
  data. Converting gp2 to gp3 when its burst credits are used up, finding what fills the volume, and disks that are not
  PersistentVolumes need manual work.
symptoms: [no space left on device, persistent volume is filling up, out of inodes, disk is slow, burst credits are used up]
target: cluster
max-duration: 6h
premise:                                  # checked again after approval; if false, the run ends
  - volume-still-full: { volume: "${params.volume}", full: '${params.need == "space" ? params.full : 0}' }
parameters:
  volume:
    type: string
    pattern: "[-a-z0-9]+/[-a-z0-9.]+|(vol|fs)-[0-9a-f]+"
    description: NAMESPACE/CLAIM, or the id of its EBS volume or EFS file system
  need: { type: string, default: space, choices: [space, speed], description: What the volume lacks }
  percent: { type: int, default: 150, min: 110, max: 300, description: The new value in percent of the present one }
  full: { type: int, default: 80, min: 10, max: 99, description: The percentage at which it counts as full }
limits:
  maxVolumeTi: { type: int, default: 16, min: 1, max: 64, description: The largest size that a volume is grown to in TiB }
triggers:                                 # "start: propose" diagnoses, and a responder may then execute
  - source: any
    when: alert.failure == "volume-full"
    target: ${alert.object.cluster}
    with: { volume: "${alert.object.namespace}/${alert.object.claim}" }
    start: propose
  - source: any                           # each cluster of the account and region looks for the volume
    when: alert.failure == "volume-slow" && has(alert.object.resource)
    target: ${alert.clusters}
    with: { volume: "${alert.object.resource}", need: speed }
    start: propose

steps:                                    # a false assert undoes and ends the run; a false guard or a late "within" holds the run
  - id: disk
    title: How full is it?
    run: volume-state
    with: { volume: "${params.volume}" }
  - id: sizeless
    assert: '!steps.disk.id.startsWith("fs-") || params.need == "speed"'
    message: ${params.volume} is on EFS, which grows by itself and has no size to raise. If it is slow, start with need=speed.
  - id: supported
    assert: steps.disk.id.startsWith("vol-") || steps.disk.id.startsWith("fs-")
    message: ${params.volume} is not a volume of the EBS CSI driver ("${steps.disk.id}"). Take a snapshot, enlarge the disk, and grow its file system on the host.
  - id: before
    action: kubernetes.get
    with: { kind: PersistentVolumeClaim, namespace: "${steps.disk.claim.namespace}", name: "${steps.disk.claim.name}" }
    evidence: The claim before any change
    on-failure: continue                  # an installation may have no store for evidence
  - id: remedy
    lock: volume/${steps.disk.id}
    choose:
      - title: The volume is on EFS
        when: steps.disk.id.startsWith("fs-")
        steps:
          - { id: efs, run: efs-make-elastic, with: { id: "${steps.disk.id}" } }   # needs approval
          - id: efsHarm                   # a diagnosis does not see a volume that is slow
            run: harm-is-gone
            with: { namespace: "${steps.disk.claim.namespace}", workload: "", ignore: [diagnosis] }
          - id: madeElastic
            finish:
              outcome: done
              verified: ${steps.efsHarm.gone}
              message: >-
                ${steps.disk.id} has elastic throughput, and each GB is billed. ${steps.efsHarm.summary.en} Make the same change in
                its source code.
      - title: The volume is too slow
        when: params.need == "speed"
        steps:
          - { id: speed, run: volume-speed-up, with: { id: "${steps.disk.id}", percent: "${params.percent}" } }   # needs approval
          - id: speedHarm
            run: harm-is-gone
            with: { namespace: "${steps.disk.claim.namespace}", workload: "", ignore: [diagnosis] }
          - id: spedUp
            finish:
              outcome: done
              verified: ${steps.speedHarm.gone}
              message: >-
                ${steps.disk.id} has its higher limits, and costs more. ${steps.speedHarm.summary.en} Delete
                the snapshot "Tasuki ${run.id}" when it is no longer needed.
    otherwise:
      - set:
          claim: steps.disk.claim
          oldGi: steps.disk.claim.capacityBytes / 1073741824
          newGi: (steps.disk.claim.capacityBytes * params.percent / 1073741824 + 99) / 100
          used: >-
            translated(steps.disk.percent < 0 ? "perhaps full (Prometheus has no data)" : fill("{0} % full", steps.disk.percent))
      - id: roomy
        when: steps.disk.percent >= 0 && steps.disk.percent < params.full
        finish: { outcome: no-action, message: "${params.volume} is only ${vars.used.en}." }
      - id: settled
        assert: vars.claim.requestedBytes <= vars.claim.capacityBytes
        message: ${params.volume} is being resized already. If that is stuck, check the claim's events and the CSI driver.
      - id: classes
        action: kubernetes.list
        with: { apiVersion: storage.k8s.io/v1, kind: StorageClass }
        keep: { growing: "result.items.filter(c, c.?allowVolumeExpansion.orValue(false)).map(c, c.metadata.name)" }
      - id: expandable
        assert: vars.claim.storageClass in steps.classes.growing
        message: ${params.volume} is ${vars.used.en}. Set allowVolumeExpansion on the StorageClass "${vars.claim.storageClass}".
      - id: bounded
        assert: vars.newGi <= limits.maxVolumeTi * 1024
        message: ${vars.newGi}Gi is more than the ${limits.maxVolumeTi} TiB that this runbook grows to. Choose a lower percent.
      - id: finding
        when: run.mode == "diagnose"
        finish:
          outcome: done
          fix: Grow ${params.volume} to ${vars.newGi}Gi
          finding:
            object: ${params.volume}
            cause: ${params.volume} (${steps.disk.id}, ${vars.oldGi}Gi) is ${vars.used.en}, in bytes or inodes.
            advice: >-
              It would take a snapshot and grow it to ${vars.newGi}Gi. Check what fills it and how fast: the next change may have
              to wait for hours.
            before: ${vars.oldGi}Gi
            after: ${vars.newGi}Gi
      - id: grow
        title: Take a snapshot and grow the volume
        gate: ${params.volume} is ${vars.used.en}. Grow it from ${vars.oldGi}Gi to ${vars.newGi}Gi? It can never shrink again.
        guards:
          - volume-modifiable: { id: "${steps.disk.id}" }
        steps:
          - { id: snapshot, run: volume-snapshot, with: { id: "${steps.disk.id}" } }
          - id: resize                # the CSI driver grows the volume, and then its file system
            title: Grow the claim
            action: kubernetes.patch
            with:
              kind: PersistentVolumeClaim
              namespace: ${vars.claim.namespace}
              name: ${vars.claim.name}
              uid: ${vars.claim.uid}
              patch: { spec: { resources: { requests: { storage: "${vars.newGi}Gi" } } } }
            undo: { none: A volume cannot shrink. }
      - id: resized
        title: The file system has grown, for which a pod has to mount it
        action: kubernetes.get
        with: { kind: PersistentVolumeClaim, namespace: "${vars.claim.namespace}", name: "${vars.claim.name}" }
        until: result.capacityBytes > vars.claim.capacityBytes && result.capacityBytes >= result.requestedBytes
        status: the claim has ${result.capacityBytes / 1073741824}Gi of ${result.requestedBytes / 1073741824}Gi
        every: 5s
        within: 15m
      - { id: room, run: metric-stays-low, with: { query: "${steps.disk.query}", below: "${double(params.full)}", steady: 5s } }
      - id: unchecked
        when: "!steps.room.checked"
        finish:
          outcome: done
          verified: false
          message: >-
            ${params.volume} has ${vars.newGi}Gi, but its free space was NOT checked: run df. Put the size into its
            manifest or volumeClaimTemplates, and delete the snapshot "Tasuki ${run.id}" when it is no longer needed.
      - id: grown
        finish:
          outcome: done
          verified: true                  # the lack of space is the harm, and has been measured
          message: >-
            ${params.volume} has ${vars.newGi}Gi. It was ${vars.used.en}, and is under ${params.full} % now. Put the size into its
            manifest or volumeClaimTemplates, and delete the snapshot "Tasuki ${run.id}" when it is no longer needed.
