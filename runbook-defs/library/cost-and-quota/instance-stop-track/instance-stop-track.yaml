runbook: instance-stop-track
title: Track instances that are temporarily stopped
category: cost-and-quota
owner: "@platform-sre"
summary: >-
  Started by cost-anomaly-contain. Ends when each of the instances is started again or terminated. Until then it reminds the
  owner. It changes nothing.
target: account
max-duration: 365d
temporary: 'Stopped because of their cost: ${params.instances.join(", ")}'
parameters:
  instances: { type: list, of: string, min: 1, max: 100, description: The ids of the instances }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }

extends: measure-track
fill:
  reminder:
    - set:
        how: >-
          translated(fill("Instances in {0} that were stopped because of their cost are still stopped, and their volumes still cost. Start them, or take snapshots and terminate them. They have the tag tasuki:stopped-by, and are among these: {1}.",
          params.region == "" ? target.region : params.region, take(params.instances, 20).join(", ") + (size(params.instances) > 20 ? ", …" : "")))
  inForce:                                # unlike a list of ids, a filter does not fail on an instance that is gone
    title: Wait until the instances are started or terminated
    action: aws.call
    with: { service: ec2, operation: DescribeInstances, complete: true, region: "${params.region}",
            params: { filters: [{ name: instance-id, values: "${params.instances}" }] } }
    keep:
      left: >-
        flatten(result.reservations.map(r, r.instances.filter(i, i.state.name in ["stopping", "stopped"]).map(i, i.instanceId)))
    until: size(result.left) == 0
    status: 'still stopped: ${result.left.join(", ")}'
    on-failure: hold
  read: omit                              # here "not found" does not show that the measure has ended
  ended:
    finish: { outcome: done, message: Each of the instances is started again or terminated. }
