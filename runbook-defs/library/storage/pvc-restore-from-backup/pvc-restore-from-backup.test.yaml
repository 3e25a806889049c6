test: pvc-restore-from-backup
given:
  target: { name: prod-a }
  params: { namespace: shop, claim: data-db-0, workload: StatefulSet/db, snapshot: nightly }
  answers:
    kubernetes.recovery: { gone: true, by: errors, summary: { en: The error rate has gone from 40 % to 0 %. } }
    inCluster:
      spec: { source: { persistentVolumeClaimName: data-db-0 } }
      status: { readyToUse: true, creationTime: "2026-01-05T02:00:00Z", restoreSize: 2Gi }
    inEbs: { snapshots: [{ state: completed, volumeSize: 1, volumeId: vol-1 }] }
    disk: { volumeId: "aws://ap-northeast-1a/vol-1" }
    pods: { items: [{ claims: [data-db-0, data] }] }
    app: { desired: 3 }
    old:
      metadata: { uid: u1 }
      spec: { volumeName: pv-1, storageClassName: gp3, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
    storage: { provisioner: ebs.csi.aws.com }
    policy: {}
    imported: { status: { readyToUse: true } }
    unused: {}
    kubernetes.delete: { gone: true }
    create: { uid: u2 }
    running: { done: true }
  responders: [{ at: restore, by: hanako, approve: true }, { at: restore, by: taro, approve: true }]
cases:
  - name: diagnose says when the snapshot was taken
    mode: diagnose
    responders: []
    expect: { outcome: done, ran: [], message: "taken at 2026-01-05T02:00:00Z" }
  - name: the old volume is retained before its claim goes
    more-responders: [{ at: check, by: hanako, answer: {} }]
    expect:
      outcome: done
      ran: [down/statefulSet, swap/retain, swap/remove, swap/create, up/statefulSet]
      inputs: { swap/create: { manifest: { spec: { resources: { requests: { storage: "2147483648" } } } } } }
  - name: wrong data from EBS is undone, and the old volume is bound again
    params: { namespace: shop, claim: data, workload: Deployment/db, snapshot: snap-0a1b2c3d }
    more-responders: [{ at: check, by: taro, choose: abort, reason: too old }]
    expect:
      undone: [up/deployment, swap/create, swap/remove, down/deployment]
      inputs: { swap/remove/undo/rebind: { manifest: { spec: { volumeName: pv-1 } } }, swap/create/undo/discard: { uid: u2 } }
  - name: under Auto Mode the snapshot is imported for its driver
    params: { namespace: shop, claim: data, workload: Deployment/db, snapshot: snap-0a1b2c3d }
    answers: { storage: { provisioner: ebs.csi.eks.amazonaws.com } }
    more-responders: [{ at: check, by: hanako, answer: {} }]
    expect: { outcome: done, inputs: { fromEbs/content: { manifest: { spec: { driver: ebs.csi.eks.amazonaws.com } } } } }
  - name: a snapshot of another claim is refused
    params: { claim: data }
    responders: []
    expect: { outcome: refused, ran: [], message: "is data-db-0, and data was expected" }
  - name: a snapshot of another volume of EBS is refused
    params: { snapshot: snap-0a1b2c3d }
    answers: { disk: { volumeId: vol-2 } }
    responders: []
    expect: { outcome: refused, ran: [], message: takenOf=vol-1 }
  - name: a snapshot of an unknown source is refused
    answers: { inCluster: { status: { readyToUse: true } } }
    responders: []
    expect: { outcome: refused, ran: [], message: takenOf=unknown }
  - name: a workload that does not use the claim is not stopped
    answers: { pods: { items: [{ claims: [other] }] } }
    responders: []
    expect: { outcome: refused, ran: [], message: No pod of StatefulSet/db uses data-db-0 }
  - name: a snapshot that was taken again under its name is not what the approvers approved
    answers: { snapshot-usable/latest/inCluster: { status: { readyToUse: true, creationTime: "2026-01-05T09:00:00Z" } } }
    more-responders: [{ at: restore, by: taro, choose: abort, reason: it has the damage }]
    expect: { outcome: aborted, ran: [] }
  - name: a StatefulSet that does not come up with the chosen data of another claim gets its old volume back
    params: { claim: data, takenOf: data-db-0 }
    answers: { running: { error: denied } }
    more-responders: [{ at: running, by: taro, choose: undo, reason: it does not start }]
    expect: { undone: [up/statefulSet, swap/create, swap/remove, down/statefulSet] }
  - name: a StatefulSet that deletes its claims is not scaled down
    answers: { policy: { spec: { persistentVolumeClaimRetentionPolicy: { whenScaled: Delete } } } }
    responders: []
    expect: { outcome: refused, ran: [], message: whenScaled }
  - name: the snapshot goes before approval
    answers: { snapshot-usable/latest/inCluster: [{ status: { readyToUse: true } }, {}] }
    expect: { outcome: no-action, ran: [], message: any more }
  - name: a restore after which the harm is gone is verified
    more-responders: [{ at: check, by: hanako, answer: {} }]
    expect: { outcome: done, verified: true, message: from 40 % to 0 % }
  - name: a restore after which the harm remains is handed over
    answers: { kubernetes.recovery: { remains: true, by: errors } }
    more-responders: [{ at: check, by: hanako, answer: {} }]
    expect: { outcome: handed-over, message: did not remove the harm, undone: [] }
  - name: a restore whose effect cannot be measured is not verified
    answers: { kubernetes.recovery: { error: denied } }
    more-responders: [{ at: check, by: hanako, answer: {} }]
    expect: { outcome: done, verified: false, message: could not be measured }
