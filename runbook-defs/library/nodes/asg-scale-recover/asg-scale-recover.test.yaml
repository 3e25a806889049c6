test: asg-scale-recover
given:
  params: { group: web }
  answers:
    groups:
      autoScalingGroups:
        - { desiredCapacity: 2, maxSize: 4, vpcZoneIdentifier: subnet-a, launchTemplate: { launchTemplateId: lt-1, version: $Default } }
    activities: { activities: [ { description: Launching a new EC2 instance, statusCode: Failed,
                                  statusMessage: "The image id '[ami-1]' does not exist" } ] }
    template: { launchTemplates: [ { defaultVersionNumber: 7 } ] }
    filled: { error: denied }
cases:
  - name: diagnose names the version before
    mode: diagnose
    expect: { outcome: done, ran: [], message: go back to version 6 }
  - name: subnets are added where a zone has no capacity
    params: { addSubnets: [subnet-c] }
    answers:
      activities: { activities: [ { description: Launching, statusCode: Failed,
                                    statusMessage: We currently do not have sufficient m5.large capacity } ] }
      filled: { autoScalingGroups: [ { desiredCapacity: 2, instances: [ { lifecycleState: InService, weightedCapacity: "2" } ] } ] }
    responders: [ { at: widen, by: hanako, approve: true } ]
    expect: { outcome: done, ran: [widen/own],
              inputs: { widen/own: { params: { maxSize: 4, vpcZoneIdentifier: "subnet-a,subnet-c" } } } }
  - name: a broken template is rolled back, and so is that
    responders:
      - { at: back, by: hanako, approve: true }
      - { at: full/filled, by: taro, choose: undo, reason: no help }
    expect: { inputs: { back: { params: { defaultVersion: "6" } }, back/undo/forward: { params: { defaultVersion: "7" } } } }
  - name: launching is resumed, and suspended by an undo
    answers: { groups: { autoScalingGroups: [ { suspendedProcesses: [ { processName: Launch } ] } ] } }
    responders:
      - { at: resume, by: hanako, approve: true }
      - { at: full/filled, by: taro, choose: undo, reason: no help }
    expect: { undone: [resume] }
  - name: a full group gets half as much again, until an undo
    answers:
      groups: { autoScalingGroups: [ { desiredCapacity: 4, maxSize: 4, vpcZoneIdentifier: subnet-a,
                                       instances: [ { lifecycleState: InService, weightedCapacity: "4" } ] } ] }
    responders:
      - { at: widen, by: hanako, approve: true }
      - { at: full/filled, by: taro, choose: undo, reason: no help }
    expect: { inputs: { widen/own: { params: { maxSize: 6 } }, widen/own/undo/ownBack: { params: { maxSize: 4 } } } }
  - name: a managed group is changed through EKS
    answers:
      groups:
        autoScalingGroups:
          - { desiredCapacity: 1, maxSize: 1, instances: [ { lifecycleState: InService } ],
              tags: [ { key: "eks:cluster-name", value: prod }, { key: "eks:nodegroup-name", value: web } ] }
    responders:
      - { at: widen, by: hanako, approve: true }
      - { at: full/filled, by: taro, choose: undo, reason: no help }
    expect: { undone: [widen/managed], inputs: { widen/managed: { params: { scalingConfig: { maxSize: 2 } } } } }
  - name: a quota is for another runbook
    answers: { activities: { activities: [ { description: Launching, statusCode: Failed,
                                             statusMessage: You have requested more vCPU capacity than your limit } ] } }
    expect: { outcome: handed-over, ran: [], message: quota-raise }
  - name: so is a lack of Spot
    answers: { activities: { activities: [ { description: Launching, statusCode: Failed, statusMessage: No Spot capacity } ] } }
    expect: { outcome: handed-over, ran: [], message: gets no Spot }
  - name: a group that can grow is left alone
    answers: { groups: { autoScalingGroups: [ { maxSize: 4 } ] } }
    expect: { outcome: no-action, ran: [] }
  - name: the group fills before approval
    answers:
      group-cannot-grow/group/groups: [ { autoScalingGroups: [ { desiredCapacity: 2 } ] }, { autoScalingGroups: [ { maxSize: 4 } ] } ]
    responders: [ { at: back, by: hanako, approve: true } ]
    expect: { outcome: no-action, ran: [] }
  - name: a failed launch names the group
    alert: { source: eventbridge, name: EC2 Instance Launch Unsuccessful, account: "111122223333",
             detail: { AutoScalingGroupName: web, StatusMessage: The image id does not exist } }
    expect: { starts: { start: propose, params: { group: web } } }
  - name: so does an alarm
    alert: { source: cloudwatch, name: few, account: "111122223333",
             labels: { metric: GroupInServiceInstances, AutoScalingGroupName: web } }
    expect: { starts: { start: propose, params: { group: web } } }
