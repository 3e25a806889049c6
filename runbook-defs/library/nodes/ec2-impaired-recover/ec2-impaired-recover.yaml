runbook: ec2-impaired-recover
title: Recover an EC2 instance that fails its status checks
category: node
owner: "@platform-sre"
summary: >-
  Saves the console output and searches it for a kernel panic. After approval, it takes snapshots and reboots a hung
  system, or stops and starts the instance to move it off a bad host. The snapshots stay. It never stops a member of an
  Auto Scaling group or a Spot instance; for a node, use node-replace. Repairing a disk needs manual work. If the
  volumes use a customer managed KMS key, give the change role kms:CreateGrant on it, or the start fails.
symptoms:
  - EC2 status check failed
  - kernel panic
  - server is frozen and SSH does not answer
  - hardware of the host is degraded
target: account
region: ${params.region}
lock: instance/${params.instance}
premise:                                  # checked again after approval; if false, the run ends
  - ec2-impaired: { instance: "${params.instance}" }
parameters:
  instance: { type: string, pattern: "i-[0-9a-f]{8,17}", description: Its id }
  move: { type: bool, default: false, description: Stop and start it even if a reboot might be enough }
  loseLocalDisks: { type: bool, default: false, description: Accept that a stop erases its instance store }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
  steady: { type: duration, default: 5m, min: 5s, max: 15m, description: How long the checks must pass at the end }
triggers:
  - source: any
    when: alert.failure == "instance-impaired" && alert.object.resourceType == "instance"
    target: ${alert.object.account}
    with: { instance: "${alert.object.resource}", region: "${alert.object.?region}" }
    start: propose
  - source: health
    when: alert.name in ["AWS_EC2_INSTANCE_STOP_SCHEDULED", "AWS_EC2_PERSISTENT_INSTANCE_RETIREMENT_SCHEDULED"]
    target: ${alert.account}
    with: { instance: "${alert.labels.entity}", region: "${alert.region}" }
    start: propose

preflight:
  - { id: checks, run: ec2-checks, with: { instance: "${params.instance}" } }
  - id: unchecked
    when: steps.checks.unknown && !steps.checks.host && !steps.checks.system
    finish:
      outcome: handed-over
      message: EC2 has no result of the status checks of ${params.instance} yet. Start again in five minutes, or check its console output.
  - when: "!steps.checks.host && !steps.checks.system"
    finish:
      outcome: no-action
      message: ${params.instance} is ${steps.checks.phase} and fails no status check. Investigate its network and its services.
  - { id: machine, run: ec2-machine, with: { instance: "${params.instance}" } }

decide:
  - set: { move: params.move || steps.checks.host }
  - when: vars.move && !steps.machine.stoppable
    finish:
      outcome: handed-over
      message: >-
        ${params.instance} needs another host, but is in an Auto Scaling group, is a Spot instance, or has no EBS root.
        Replace it: a node with node-replace or node-retire, another member by setting it to Unhealthy in its group.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: 'Take snapshots of ${params.instance}, and ${vars.move ? "stop and start it" : "reboot it"}'
      finding:
        object: ${params.instance}
        cause: >-
          The EC2 instance ${params.instance} ${steps.checks.host ? "has a host or volume that fails or is to be retired" :
          "has an operating system that does not answer"}.
        evidence:
          - >-
            Its console shows ${steps.machine.panic ? "a kernel panic" : steps.machine.silent ?
            "nothing, so a kernel panic is not ruled out" : "no kernel panic"}.
          - Its type is ${steps.machine.type}, and its image ${steps.machine.image}.
        advice: Check the console output, and other instances with this image.
      message: >-
        ${params.instance} (${steps.machine.type}, image ${steps.machine.image}) ${steps.checks.host ? "has a host or
        volume that fails or is to be retired" : "has a system that does not answer"}. Its console shows
        ${steps.machine.panic ? "a kernel panic" : steps.machine.silent ? "nothing, so a kernel panic is not ruled out" : "no kernel panic"}.
        It would take snapshots and ${vars.move ? "stop and start it" :
        "reboot it"}. Check the console output, and others with this image.
  - assert: "!vars.move || !steps.machine.localDisks || params.loseLocalDisks"
    message: A stop erases the instance store of ${params.instance}. Copy it, or give loseLocalDisks=true.

act:
  - id: recover
    title: Take snapshots, and restart the instance
    gate: >-
      ${vars.move ? "Stop and start" : "Reboot"} ${params.instance}? It is down for a few minutes, and its memory is
      lost. ${vars.move ? "So are its instance store and a public address that is not elastic." : "Disks and addresses
      stay."}
    steps:
      - id: snapshots
        title: Take snapshots of its volumes
        action: aws.call
        with: { service: ec2, operation: CreateSnapshots,
                params: { instanceSpecification: { instanceId: "${params.instance}" }, description: "Tasuki ${run.id}" } }
      - id: reboot
        title: Reboot it
        when: "!vars.move"
        action: aws.call
        with: { service: ec2, operation: RebootInstances,
                params: { instanceIds: ["${params.instance}"] } }
        undo: { none: A reboot cannot be undone. }
      - when: vars.move
        steps:
          - id: stop                      # undo: started again, when a responder orders it
            title: Stop it, by force if it does not shut down
            action: aws.call
            with: { service: ec2, operation: StopInstances,
                    params: { instanceIds: ["${params.instance}"], force: true } }
          - id: stopped
            action: aws.call
            with: { service: ec2, operation: DescribeInstances, waiter: InstanceStopped,
                    params: { instanceIds: ["${params.instance}"] } }
            keep: { requests: result.requestIds }
            timeout: 20m
          - id: start
            title: Start it on another host
            action: aws.call
            with: { service: ec2, operation: StartInstances,
                    params: { instanceIds: ["${params.instance}"] } }
            undo: { none: It was running before the run. }

verify:
  - id: passes
    title: The status checks pass
    action: aws.call
    with: { service: ec2, operation: DescribeInstanceStatus,
            params: { instanceIds: ["${params.instance}"] } }
    keep:
      ok: >-
        result.instanceStatuses.exists(s, s.systemStatus.status == "ok" && s.instanceStatus.status == "ok"
        && s.attachedEbsStatus.status != "impaired")
      checks: flatten(result.instanceStatuses.map(s, [s.systemStatus.status, s.instanceStatus.status]))
    until: result.ok
    status: 'status checks of host and instance: ${listed(result.checks, "none yet")}'
    every: ${min([params.steady, duration("1m")])}
    stable: ${params.steady}
    within: 30m
    on-timeout: continue
  - when: state.passes != "done"
    finish:
      outcome: handed-over
      message: >-
        ${params.instance} still fails its checks. After a reboot, start again with move=true. Otherwise its system is
        damaged: attach its root volume to another instance, or go back to an earlier image.
  - finish: { outcome: done, message: "${params.instance} passes its checks. Try its services, then delete the snapshots." }
