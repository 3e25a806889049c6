runbook: target-removal-track
title: Track a target that is temporarily deregistered
category: network
owner: "@platform-sre"
summary: >-
  Started by load-balancer-recover, once for each target. Ends when the target is registered again, or when its instance, its
  network interface or the target group is gone. Until then it reminds the owner. It changes nothing.
target: account
region: ${params.region}
max-duration: 365d
temporary: The target ${params.id}:${params.port} is deregistered from ${params.targetGroup}
parameters:
  targetGroup: { type: string, description: ARN of the target group }
  id: { type: string, description: The instance id or IP address of the target }
  port: { type: int, min: 0, max: 65535, description: Its port }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }

extends: measure-track
fill:
  reminder:
    - set:
        how: >-
          translated(fill("{0} is still deregistered. Replace it, or once it is repaired: aws elbv2 register-targets --target-group-arn {1} --targets Id={0},Port={2} --region {3}.",
          params.id, params.targetGroup, params.port, params.region == "" ? target.region : params.region))
  inForce:
    title: Wait until the target is registered again
    action: aws.call
    with: { service: elbv2, operation: DescribeTargetHealth, complete: true,
            params: { targetGroupArn: "${params.targetGroup}" } }
    keep:
      registered: >-
        result.targetHealthDescriptions.exists(t, t.target.id == params.id && t.target.port == params.port
        && t.targetHealth.reason != "Target.DeregistrationInProgress" && t.targetHealth.state != "draining")
    until: result.registered
    status: the target is still deregistered
  ended:
    finish: { outcome: done, message: "${params.id} is registered again, or its target group is gone." }
  otherEnds:
    - when: run.mode == "execute" && params.id.startsWith("i-")
      steps:
        - { id: drained, title: Wait before the first check, wait: 15m }
        - id: instance
          title: Wait until the instance is terminated
          action: aws.call
          with: { service: ec2, operation: DescribeInstances, complete: true,
                  params: { filters: [{ name: instance-id, values: ["${params.id}"] }] } }
          keep: { exists: 'result.reservations.exists(r, r.instances.exists(i, i.state.name != "terminated"))' }
          until: "!result.exists"
          status: the instance still exists
          every: 15m
          within: 180d
        - id: terminated
          finish: { outcome: done, message: "The instance ${params.id} is terminated." }
    - when: run.mode == "execute" && !params.id.startsWith("i-")
      steps:
        - id: address
          title: Find the network interface of the address
          action: aws.call
          with: { service: ec2, operation: DescribeNetworkInterfaces, complete: true,
                  params: { filters: [{ name: addresses.private-ip-address, values: ["${params.id}"] }] } }
          keep: { interfaces: "result.networkInterfaces.map(n, n.networkInterfaceId)" }
        - when: size(steps.address.interfaces) > 0    # an address outside of the account has none, and is not gone
          steps:
            - id: interface
              title: Wait until the network interface is deleted
              action: aws.call
              with: { service: ec2, operation: DescribeNetworkInterfaces, complete: true,
                      params: { filters: [{ name: network-interface-id, values: "${steps.address.interfaces}" }] } }
              keep: { left: size(result.networkInterfaces) }
              until: result.left == 0
              status: the network interface still exists
              every: 15m
              within: 180d
            - id: deleted
              finish: { outcome: done, message: "The network interface of ${params.id} is deleted." }
