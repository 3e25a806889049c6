looks:
  group: { by: DescribeAutoScalingGroups, with: { autoScalingGroupNames: ["${params.autoScalingGroupName}"] } }
  instance: { by: DescribeAutoScalingInstances, with: { instanceIds: ["${params.instanceId}"] } }
changes:
  SetDesiredCapacity:
    risk: disruptive
    repeat: safe
    look: group
    facts: { desiredCapacity: "sum(result.autoScalingGroups.map(g, g.desiredCapacity))" }
    after: { desiredCapacity: params.desiredCapacity }
  UpdateAutoScalingGroup:
    risk: disruptive
    repeat: safe
    look: group
    facts:
      minSize: sum(result.autoScalingGroups.map(g, g.minSize))
      maxSize: sum(result.autoScalingGroups.map(g, g.maxSize))
    after: { minSize: params.minSize, maxSize: params.maxSize }
  SetInstanceProtection: { risk: reversible, repeat: safe }
  SuspendProcesses:
    risk: disruptive
    repeat: safe
    undo: { by: ResumeProcesses, with: [autoScalingGroupName, scalingProcesses], asked: true }
  ResumeProcesses: { risk: disruptive, repeat: safe }
  # AWS refuses these three for an instance that has left its state, so capacity changes once.
  EnterStandby:
    risk: disruptive
    repeat: safe
    undo: { by: ExitStandby, with: [autoScalingGroupName, instanceIds], asked: true }
  ExitStandby: { risk: disruptive, repeat: safe }
  DetachInstances: { risk: dangerous, repeat: safe }
  TerminateInstanceInAutoScalingGroup:
    risk: irreversible
    repeat: probe
    look: instance
    facts: { group: "result.autoScalingInstances.map(i, i.autoScalingGroupName)" }
    probe:
      happened: result.autoScalingInstances.exists(i, i.lifecycleState.startsWith('Terminat'))
      not-happened: result.autoScalingInstances.exists(i, i.lifecycleState == 'InService')
  CompleteLifecycleAction: { risk: disruptive, repeat: safe }
  CancelInstanceRefresh: { risk: disruptive, repeat: safe, done: [ActiveInstanceRefreshNotFound] }
  RollbackInstanceRefresh: { risk: dangerous, repeat: ask }
