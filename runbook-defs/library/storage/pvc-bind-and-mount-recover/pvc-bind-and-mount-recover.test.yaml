test: pvc-bind-and-mount-recover
given:
  target: { name: prod-a }
  params: { namespace: shop, claim: data }
  answers:
    claim: { ready: true, volume: pv-1 }
    pods: { items: [{ name: db-0, phase: Pending, claims: [data] }] }
    events:
      events:
        - { about: PersistentVolumeClaim shop/data, reason: ExternalProvisioning, message: by the provisioner 'ebs.csi.aws.com' }
        - { about: Pod shop/db-0, type: Warning, message: Multi-Attach error }
    attachments: { items: [{ name: csi-1, uid: u1, volume: pv-1, nodeName: n1 }, { volume: pv-2, nodeName: n9 }] }
    nodes: {}
    before: {}
    claim-unused/volume: { volumeId: vol-1 }
    claim-unused/disk: { volumes: [{}] }
    detach: { gone: true }
    bound: { ready: true }
    mounted: {}
  responders: [{ at: detach, by: hanako, approve: true }, { at: detach, by: taro, approve: true }]
cases:
  - name: diagnose finds the attachment to a node that is gone
    mode: diagnose
    responders: []
    expect: { outcome: done, ran: [], message: "attached to n1, which no longer exists" }
  - name: diagnose finds a driver that is silent
    mode: diagnose
    answers: { claim: { phase: Pending } }
    responders: []
    expect: { outcome: done, ran: [], message: ebs-csi-controller has reported nothing }
  - name: the stale attachment is deleted
    expect: { outcome: done, verified: true, message: "data kept pods waiting. Now it is bound", ran: [detach], inputs: { detach: { name: csi-1, uid: u1 } } }
  - name: a volume that an instance still has is left alone
    answers: { claim-unused/disk: { volumes: [{ attachments: [{ instanceId: i-1 }] }] } }
    more-responders: [{ at: detach, by: taro, choose: abort, reason: it may write }]
    expect: { outcome: aborted, ran: [] }
  - name: a silent driver is restarted, and an abort has nothing to revert
    answers: { claim: { phase: Pending }, bound: { error: denied } }
    responders: [{ at: restart, by: hanako, approve: true }, { at: bound, by: taro, choose: abort, reason: no help }]
    expect: { outcome: aborted, ran: [restart], undone: [] }
  - name: a refusal of the driver is shown
    answers:
      claim: { phase: Pending }
      events: { events: [{ about: PersistentVolumeClaim shop/data, type: Warning, message: UnauthorizedOperation }] }
    responders: []
    expect: { outcome: handed-over, ran: [], message: UnauthorizedOperation }
  - name: an attachment to a node that runs is not touched
    answers: { nodes: { items: [{ name: n1, ready: true }] } }
    responders: []
    expect: { outcome: handed-over, ran: [], message: "Last warning: Multi-Attach error" }
  - name: a dead node has its own runbook
    answers: { nodes: { items: [{ name: n1 }] } }
    responders: []
    expect: { outcome: handed-over, ran: [], message: NotReady }
  - name: a claim in use needs nothing
    answers: { pods: {} }
    responders: []
    expect: { outcome: no-action, ran: [] }
  - name: the pod starts before approval
    answers: { claim-stuck/latest/pods: [{ items: [{ phase: Pending, claims: [data] }] }, {}] }
    expect: { outcome: no-action, ran: [], message: any more }
  - name: an alert names the claim
    alert: { name: KubernetesPersistentvolumeclaimPending, labels: { cluster: prod-a, namespace: shop, persistentvolumeclaim: data } }
    expect: { starts: { params: { claim: data } } }
  - name: a pod that still waits holds the run
    answers: { mounted: { items: [{ phase: Pending, claims: [data] }] } }
    more-responders: [{ at: mounted, by: taro, choose: abort, reason: it still waits }]
    expect: { outcome: aborted, ran: [detach] }
  - name: a check of the pods that is skipped leaves the change not verified
    answers: { mounted: { error: denied } }
    more-responders: [{ at: mounted, by: taro, choose: skip, reason: the role may not list pods }]
    expect: { outcome: done, verified: false, message: Check that it is bound now }
