test: spot-shortage-fallback
given:
  params: { group: workers }
  answers:
    control: {}
    groups:
      autoScalingGroups:
        - { desiredCapacity: 3, maxSize: 9, mixedInstancesPolicy: { instancesDistribution: {
            spotAllocationStrategy: price-capacity-optimized, onDemandPercentageAboveBaseCapacity: 20 } } }
    activities: { activities: [ { description: Launching, statusCode: Failed, statusMessage: Could not launch Spot Instances. } ] }
    filled: { autoScalingGroups: [ {} ] }
    before:
      spec: { template: { spec: { requirements: [ { key: karpenter.sh/capacity-type, operator: In, values: [spot] } ] } } }
    taken: { status: { conditions: [ { type: Ready, status: "True" } ] } }
cases:
  - name: diagnose says what is missing
    mode: diagnose
    expect: { outcome: done, ran: [], message: lacks 3 of 3 }
  - name: the group launches On-Demand, and later Spot again
    responders: [ { at: fallBack, by: hanako, approve: true } ]
    expect:
      outcome: done
      ran: [onDemand]
      finally: [spotAgain]
      inputs: { spotAgain: { params: { mixedInstancesPolicy: { instancesDistribution: { onDemandPercentageAboveBaseCapacity: 20 } } } } }
  - name: an undo goes back at once
    answers: { filled: { error: denied } }
    responders:
      - { at: fallBack, by: hanako, approve: true }
      - { at: full/filled, by: taro, choose: undo, reason: no help }
    expect: { outcome: failed, within: 1h, finally: [spotAgain] }
  - name: another cause is for another runbook
    answers: { activities: {} }
    expect: { outcome: handed-over, message: asg-scale-recover }
  - name: a full group is left alone
    answers: { groups: { autoScalingGroups: [ {} ] } }
    expect: { outcome: no-action, ran: [] }
  - name: Spot comes back before approval
    answers: { spot-still-short/group/groups: [ { autoScalingGroups: [ { desiredCapacity: 3 } ] }, { autoScalingGroups: [ {} ] } ] }
    responders: [ { at: fallBack, by: hanako, approve: true } ]
    expect: { outcome: no-action, ran: [] }
  - name: diagnose says that a NodePool is bound to Spot
    mode: diagnose
    params: { group: "", nodePool: batch, cluster: prod-a }
    expect: { outcome: done, ran: [], message: may launch only Spot }
  - name: a NodePool is allowed On-Demand
    params: { group: "", nodePool: batch, cluster: prod-a }
    responders: [ { at: pool/allow, by: hanako, approve: true }, { at: pool/allow, by: taro, approve: true } ]
    expect:
      outcome: done
      inputs:
        pool/allow:
          patch: { spec: { template: { spec: { requirements: [
                   { key: karpenter.sh/capacity-type, operator: In, values: [spot, on-demand] } ] } } } }
  - name: a NodePool that Argo CD would set back is left to Git
    params: { group: "", nodePool: batch, cluster: prod-a }
    answers: { control: { reverts: true, where: { en: The manifest is in nodes.git. } } }
    expect: { outcome: handed-over, ran: [], message: nodes.git }
  - name: an undo binds it to Spot again
    params: { group: "", nodePool: batch, cluster: prod-a }
    answers: { taken: { error: denied } }
    responders:
      - { at: pool/allow, by: hanako, approve: true }
      - { at: pool/allow, by: taro, approve: true }
      - { at: pool/taken, by: taro, choose: undo, reason: no help }
    expect: { undone: [pool/allow] }
  - name: a NodePool that may already is left alone
    params: { group: "", nodePool: batch, cluster: prod-a }
    answers: { before: { spec: {} } }
    expect: { outcome: no-action, ran: [] }
  - name: a failed launch of Spot names the group
    alert: { source: eventbridge, name: EC2 Instance Launch Unsuccessful, account: "111122223333",
             detail: { AutoScalingGroupName: workers, StatusMessage: Could not launch Spot Instances. } }
    expect: { starts: { start: propose, params: { group: workers } } }
