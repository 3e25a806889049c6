test: volume-capacity-iops-recover
given:
  target: { name: prod-a, region: ap-northeast-1 }
  params: { volume: shop/data }
  answers:
    kubernetes.recovery: { gone: true, by: errors, summary: { en: The error rate has gone from 40 % to 0 %. } }
    volumes:
      items:
        - { phase: Released, claim: shop/data, volumeId: vol-00000000 }
        - { phase: Bound, claim: shop/data, volumeId: vol-01234567 }
    claim: { namespace: shop, name: data, uid: u1, storageClass: gp3, capacityBytes: 107374182400 }
    used: { found: true, value: 97 }
    classes: { items: [{ metadata: { name: gp3 }, allowVolumeExpansion: true }] }
    volume-modifiable/modifications: { volumesModifications: [{ modificationState: completed }] }
    resized: [{ capacityBytes: 107374182400 }, { capacityBytes: 161061273600 }]
    prometheus.query: { found: true, value: 65 }
    speed/disk: { volumes: [{ volumeType: gp3, size: 100, iops: 3000, throughput: 125, attachments: [{ instanceId: i-1 }] }] }
    exceeded: {}
    raised: { volumes: [{ iops: 4500, throughput: 187 }] }
    system: { fileSystems: [{ throughputMode: bursting, performanceMode: generalPurpose }] }

cases:
  - name: the alert names a claim
    alert: { name: KubePersistentVolumeFillingUp, labels: { cluster: prod-a, namespace: shop, persistentvolumeclaim: data } }
    expect: { starts: { target: prod-a, start: propose, params: { volume: shop/data } } }

  - name: diagnose says how full it is
    mode: diagnose
    expect: { outcome: done, message: "(vol-01234567, 100Gi) is 97 % full", ran: [] }

  - name: the claim grows after a snapshot
    responders:
      - { at: grow, by: hanako, approve: true }
      - { at: grow, by: taro, approve: true }
    expect:
      outcome: done
      verified: true
      message: It was 97 % full, and is under 80 % now
      ran: [snapshot/take, resize]
      inputs: { resize: { uid: u1, patch: { spec: { resources: { requests: { storage: 150Gi } } } } } }

  - name: without Prometheus, an undo after a refused resize leaves only the snapshot
    answers:
      used: { error: invalid }
      resize: { error: denied }
    responders:
      - { at: grow, by: hanako, approve: true }
      - { at: grow, by: taro, approve: true }
      - { at: resize, by: taro, choose: undo, reason: it did not help }
    expect: { outcome: failed, ran: [snapshot/take], undone: [] }

  - name: a volume that is being modified is refused
    answers:
      volume-modifiable/modifications: { volumesModifications: [{ modificationState: optimizing, progress: 40 }] }
    responders:
      - { at: grow, by: hanako, approve: true }
      - { at: grow, by: taro, approve: true }
      - { at: grow, by: taro, choose: abort, reason: the guard holds the run }
    expect: { outcome: aborted, ran: [] }

  - name: a class that cannot grow is refused
    answers:
      classes: { items: [{ metadata: { name: gp3 } }] }
    expect: { outcome: refused, message: "allowVolumeExpansion", ran: [] }

  - name: someone makes room before approval
    answers:
      volume-still-full/latest/used: [{ found: true, value: 97 }, { found: true, value: 40 }]
    responders:
      - { at: grow, by: hanako, approve: true }
      - { at: grow, by: taro, approve: true }
    expect: { outcome: no-action, message: "only 40 % full", ran: [] }

  - name: there is room
    answers:
      used: { found: true, value: 40 }
    expect: { outcome: no-action, message: "only 40 % full", ran: [] }

  - name: diagnose names the new IOPS
    mode: diagnose
    params: { need: speed }
    expect: { outcome: done, message: "to 4500 and 187", ran: [] }

  - name: a slow volume gets more IOPS
    params: { need: speed }
    responders:
      - { at: speed/faster, by: hanako, approve: true }
    expect:
      outcome: done
      verified: true
      message: to 0 %. Delete the snapshot
      ran: [speed/snapshot/take, speed/modify]
      inputs: { speed/modify: { iops: 4500, throughput: 187 } }

  - name: an instance at its own limit is refused
    params: { need: speed }
    answers:
      exceeded: { found: true, average: 1 }
    expect: { outcome: refused, message: "i-1 is at its own limit", ran: [] }

  - name: diagnose names the burst credits of EFS
    mode: diagnose
    params: { need: speed }
    answers:
      volumes: { items: [{ phase: Bound, claim: shop/data, volumeId: "fs-01234567::fsap-1" }] }
    expect: { outcome: done, message: "fs-01234567 depends on burst credits", ran: [] }

  - name: nobody is told to enlarge EFS
    answers:
      volumes: { items: [{ phase: Bound, claim: shop/data, volumeId: "fs-01234567::fsap-1" }] }
    expect: { outcome: refused, message: grows by itself, ran: [] }

  - name: the end says that elastic EFS is billed
    params: { need: speed }
    answers:
      volumes: { items: [{ phase: Bound, claim: shop/data, volumeId: "fs-01234567::fsap-1" }] }
      switched: { fileSystems: [{ throughputMode: elastic, lifeCycleState: available }] }
    responders: [{ at: efs/elastic, by: hanako, approve: true }]
    expect: { outcome: done, verified: true, message: each GB is billed, ran: [efs/elastic] }

  - name: EFS becomes elastic, and an undo lets it burst again
    params: { need: speed }
    answers:
      volumes: { items: [{ phase: Bound, claim: shop/data, volumeId: "fs-01234567::fsap-1" }] }
      switched: { error: denied }
    responders:
      - { at: efs/elastic, by: hanako, approve: true }
      - { at: efs/switched, by: taro, choose: undo, reason: it did not help }
    expect:
      outcome: failed
      ran: [efs/elastic]
      inputs: { efs/elastic/undo/bursting: { params: { fileSystemId: fs-01234567, throughputMode: bursting } } }

  - name: the end says that the free space was not measured
    answers: { prometheus.query: { error: invalid } }
    responders: [{ at: grow, by: hanako, approve: true }, { at: grow, by: taro, approve: true }]
    expect: { outcome: done, verified: false, message: NOT checked }

  - name: a gp2 volume has to be converted
    params: { need: speed }
    answers: { speed/disk: { volumes: [{ volumeType: gp2, size: 100, iops: 300 }] } }
    expect: { outcome: refused, message: Convert it to gp3, ran: [] }

  - name: a claim that is being resized is not grown again
    answers: { claim: { namespace: shop, name: data, capacityBytes: 1073741824, requestedBytes: 2147483648 } }
    expect: { outcome: refused, ran: [], message: "being resized already" }

  - name: no volume grows beyond 16 TiB
    answers: { claim: { namespace: shop, name: data, storageClass: gp3, capacityBytes: 13194139533312 } }
    expect: { outcome: refused, ran: [], message: "18432Gi is more" }

  - name: a volume of another driver is handed over
    answers: { volumes: { items: [{ phase: Bound, claim: shop/data, volumeId: nfs }] } }
    expect: { outcome: refused, ran: [], message: "not a volume of the EBS CSI driver" }

  - name: an alarm of EBS asks for speed
    alert: { source: cloudwatch, name: slow, account: "111122223333",
             labels: { namespace: AWS/EBS, metric: VolumeQueueLength, VolumeId: vol-01234567 } }
    expect: { starts: { start: propose, params: { volume: vol-01234567, need: speed } } }

  - name: an alarm of EFS asks for speed
    alert: { source: cloudwatch, name: credits, account: "111122223333",
             labels: { namespace: AWS/EFS, metric: BurstCreditBalance, FileSystemId: fs-01234567 } }
    expect: { starts: { start: propose, params: { volume: fs-01234567, need: speed } } }

  - name: a volume that stays full holds the run
    answers: { prometheus.query: { found: true, value: 95 } }
    responders:
      - { at: grow, by: hanako, approve: true }
      - { at: grow, by: taro, approve: true }
      - { at: room/low, by: taro, choose: abort, reason: it is still full }
    expect: { outcome: aborted, ran: [snapshot/take, resize] }

  - name: a rise of IOPS after which the harm remains is handed over
    answers: { kubernetes.recovery: { remains: true, by: errors } }
    params: { need: speed }
    responders: [{ at: speed/faster, by: hanako, approve: true }]
    expect: { outcome: handed-over, message: did not remove the harm, undone: [] }
  - name: a rise of IOPS is not verified by a diagnosis that cannot see the harm
    answers: { kubernetes.recovery: { gone: true, by: diagnosis } }
    params: { need: speed }
    responders: [{ at: speed/faster, by: hanako, approve: true }]
    expect: { outcome: done, verified: false, message: could not be measured }

  - name: elastic throughput after which the harm remains is handed over
    params: { need: speed }
    answers:
      volumes: { items: [{ phase: Bound, claim: shop/data, volumeId: "fs-01234567::fsap-1" }] }
      switched: { fileSystems: [{ throughputMode: elastic, lifeCycleState: available }] }
      kubernetes.recovery: { remains: true, by: latency }
    responders: [{ at: efs/elastic, by: hanako, approve: true }]
    expect: { outcome: handed-over, message: did not remove the harm, undone: [] }
