DescribeAutoScalingInstances:
  takes:
    instanceIds: { texts: The instances., example: "[ i-0123456789abcdef0 ]", min: 1, max: 50 }
  answers:
    autoScalingInstances: { records: One entry for each instance that is in a group. }
    autoScalingInstances.instanceId: { text: Its id., example: i-0123456789abcdef0 }
    autoScalingInstances.autoScalingGroupName: { text: Its group., example: prod-a-workers }
    autoScalingInstances.lifecycleState: { text: "InService, Pending, Terminating, Standby and others.", example: InService }
    autoScalingInstances.healthStatus: { text: HEALTHY or UNHEALTHY., example: HEALTHY }
    autoScalingInstances.protectedFromScaleIn: { bool: Scaling in leaves it., example: false }
DescribeAutoScalingGroups:
  takes:
    autoScalingGroupNames: { texts: The groups., example: "[ prod-a-workers ]", min: 1, max: 50 }
  answers:
    autoScalingGroups: { records: The groups. }
    autoScalingGroups.autoScalingGroupName: { text: Its name., example: prod-a-workers }
    autoScalingGroups.minSize: { int: The least., example: 3 }
    autoScalingGroups.maxSize: { int: The most., example: 9 }
    autoScalingGroups.desiredCapacity: { int: Now., example: 3 }
    autoScalingGroups.availabilityZones: { texts: Its zones., example: "[ eu-west-1a ]" }
    autoScalingGroups.instances: { records: Its instances. }
    autoScalingGroups.instances.instanceId: { text: Its id., example: i-0123456789abcdef0 }
    autoScalingGroups.instances.lifecycleState: { text: "InService, Pending, Terminating, Standby and others.", example: InService }
    autoScalingGroups.instances.healthStatus: { text: Healthy or Unhealthy., example: Healthy }
    autoScalingGroups.suspendedProcesses: { records: What it does not do now. }
    autoScalingGroups.suspendedProcesses.processName: { text: Which process., example: ReplaceUnhealthy }
DescribeScalingActivities:
  takes:
    autoScalingGroupName: { text: The group., example: prod-a-workers }
    activityIds: { texts: Only these., example: "[ 2f0b7a4e ]", optional: true }
  answers:
    activities: { records: "What it did, newest first." }
    activities.activityId: { text: Its id., example: "2f0b7a4e-6a0e-4f0e-9c0e-2f4f6d1f1c11" }
    activities.statusCode: { text: "Successful, InProgress, Failed, Cancelled and others.", example: Successful }
    activities.statusMessage: { text: What went wrong; empty if nothing did., example: no capacity }
    activities.description: { text: In words., example: Terminating EC2 instance }
    activities.startTime: { moment: When it began. }
SetDesiredCapacity:
  takes:
    autoScalingGroupName: { text: The group., example: prod-a-workers }
    desiredCapacity: { int: "Instances it shall have: more is reversible only upwards, so see `minSize` and `maxSize` before.", example: 4, min: 0, max: 1000 }
    honorCooldown: { bool: Wait for its cooldown., example: false, optional: true }
