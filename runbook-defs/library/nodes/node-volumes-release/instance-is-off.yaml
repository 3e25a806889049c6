guard: instance-is-off
title: EC2 reports that the instance is stopped or terminated
parameters:
  instance: { type: string, description: Its id }
steps:
  - id: instance
    action: aws.call
    with: { service: ec2, operation: DescribeInstances, params: { instanceIds: ["${params.instance}"] } }
    keep: { off: "result.reservations.exists(r, r.instances.exists(i, i.state.name in ['stopped', 'terminated']))" }
  - assert: steps.instance.off
    message: ${params.instance} may still run, and write to its volumes.
