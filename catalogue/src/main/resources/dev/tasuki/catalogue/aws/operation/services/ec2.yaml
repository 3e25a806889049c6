DescribeInstances:
  takes:
    instanceIds: { texts: The instances., example: "[ i-0123456789abcdef0 ]", min: 1, max: 50 }
  answers:
    reservations: { records: Instances that were started together. }
    reservations.instances: { records: The instances. }
    reservations.instances.instanceId: { text: Its id., example: i-0123456789abcdef0 }
    reservations.instances.instanceType: { text: Its type., example: m7g.xlarge }
    reservations.instances.privateDnsName: { text: Its name., example: ip-10-0-1-17.ec2.internal }
    reservations.instances.state: { record: How it is. }
    reservations.instances.state.name: { text: "pending, running, shutting-down, terminated, stopping or stopped.", example: running }
    reservations.instances.imageId: { text: Its image., example: ami-0123456789abcdef0 }
    reservations.instances.subnetId: { text: Its subnet., example: subnet-0123456789abcdef0 }
    reservations.instances.launchTime: { moment: When it was started. }
    reservations.instances.placement: { record: Where it is. }
    reservations.instances.placement.availabilityZone: { text: Its zone., example: eu-west-1a }
DescribeInstanceStatus:
  takes:
    instanceIds: { texts: The instances., example: "[ i-0123456789abcdef0 ]", min: 1, max: 50 }
    includeAllInstances: { bool: Also those that do not run., example: true, optional: true }
  answers:
    instanceStatuses: { records: One entry for each instance. }
    instanceStatuses.instanceId: { text: Its id., example: i-0123456789abcdef0 }
    instanceStatuses.instanceState: { record: How it is. }
    instanceStatuses.instanceState.name: { text: "pending, running, shutting-down, terminated, stopping or stopped.", example: running }
    instanceStatuses.instanceStatus: { record: What its own check says. }
    instanceStatuses.instanceStatus.status: { text: "ok, impaired, insufficient-data, not-applicable or initializing.", example: ok }
    instanceStatuses.systemStatus: { record: What the check of its host says. }
    instanceStatuses.systemStatus.status: { text: "ok, impaired, insufficient-data, not-applicable or initializing.", example: ok }
    instanceStatuses.events: { records: What AWS is going to do to it. }
    instanceStatuses.events.code: { text: "instance-retirement, system-reboot and others.", example: instance-retirement }
    instanceStatuses.events.description: { text: In words., example: degraded hardware }
    instanceStatuses.events.notBefore: { moment: "When, at the earliest." }
DescribeSubnets:
  takes:
    subnetIds: { texts: The subnets., example: "[ subnet-0123456789abcdef0 ]", min: 1, max: 50 }
  answers:
    subnets: { records: The subnets. }
    subnets.subnetId: { text: Its id., example: subnet-0123456789abcdef0 }
    subnets.availabilityZone: { text: Its zone., example: eu-west-1a }
    subnets.cidrBlock: { text: Its addresses., example: "10.0.1.0/24" }
    subnets.availableIpAddressCount: { int: Addresses that are free., example: 112 }
GetConsoleOutput:
  takes:
    instanceId: { text: The instance., example: i-0123456789abcdef0 }
    latest: { bool: What is on it now; only of Nitro instances., example: true, optional: true }
  answers:
    output: { text: The end of what it wrote., example: Linux version 6.12, max: 32768 }
    timestamp: { moment: As of when. }
