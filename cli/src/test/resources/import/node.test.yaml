test: node
cases:
  - name: every line runs in its order, and the instance that was looked up is rebooted
    params: { nodeName: n1, replicas: 3 }
    answers:
      kubernetes.list: {}
      drain: {}
      drained: { unschedulable: true }
      describeInstances: { reservations: [{ instances: [{ instanceId: i-0123456789abcdef0 }] }] }
      waitForNode: { uid: u1 }
      podBefore: { uid: u2 }
      gone: {}
      script: {}
      rolledOut: { done: true }
    people:
      - { at: byHand, by: hanako, approve: true }
      - { at: byHand, by: jiro, answer: {} }
      - { at: drainAll, by: hanako, approve: true }
      - { at: script, by: hanako, approve: true }
      - { at: rebootInstances, by: hanako, approve: true }
      - { at: uncordon, by: hanako, approve: true }
      - { at: section, by: jiro, answer: { needed: true } }
      - { at: forceDeletePod, by: hanako, approve: true }
      - { at: forceDeletePod, by: taro, approve: true }
      - { at: scale, by: hanako, approve: true }
    expect:
      outcome: done
      ran: [byHand, cordon, drain, script, rebootInstances, uncordon, forceDeletePod, scale]
      inputs:
        drain: { node: n1, deleteEmptyDir: true }
        rebootInstances: { params: { instanceIds: [i-0123456789abcdef0] } }
        forceDeletePod: { pod: postgres-0, uid: u2 }
        scale: { name: postgres, replicas: 3 }
