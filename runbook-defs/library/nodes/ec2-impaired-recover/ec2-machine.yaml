block: ec2-machine
title: Read what a stop would erase, and the console output
region: ${params.region}
parameters:
  instance: { type: string, description: Its id }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: described
    action: aws.call
    with: { service: ec2, operation: DescribeInstances,
            params: { instanceIds: ["${params.instance}"] } }
    evidence: The instance before its restart
    keep:
      size: result.reservations[0].instances[0].instanceType
      image: result.reservations[0].instances[0].imageId
      stoppable: >-
        result.reservations[0].instances.all(i, i.rootDeviceType == "ebs" && i.instanceLifecycle != "spot"
        && !i.tags.exists(t, t.key in ["aws:autoscaling:groupName", "karpenter.sh/nodepool"]))
  - id: hardware
    action: aws.call
    with: { service: ec2, operation: DescribeInstanceTypes,
            params: { instanceTypes: ["${steps.described.size}"] } }
    keep:
      localDisks: result.instanceTypes.exists(t, t.instanceStorageSupported)
      nitro: result.instanceTypes.exists(t, t.hypervisor == "nitro")
  - id: console
    action: aws.call
    with: { service: ec2, operation: GetConsoleOutput,
            params: { instanceId: "${params.instance}", latest: "${steps.hardware.nitro}" } }
    evidence: The console output, which a stop erases
    keep:
      panic: result.output.contains("Kernel panic")
      silent: result.output.trim() == ""
outputs:
  type: steps.described.size
  image: steps.described.image
  stoppable: steps.described.stoppable
  localDisks: steps.hardware.localDisks
  panic: steps.console.panic
  silent: steps.console.silent
