block: volume-speed-up
title: Raise the IOPS and throughput of an EBS volume
summary: Needs approval, and takes a snapshot. Refuses if the instance is the limit, or if the type has no IOPS to set.
parameters:
  id: { type: string, description: Id of the EBS volume }
  percent: { type: int, description: The new value in percent of the present one }
steps:
  - id: disk
    action: aws.call
    with: { service: ec2, operation: DescribeVolumes, params: { volumeIds: ["${params.id}"] } }
  - set: { was: "steps.disk.volumes[0]" }
  - id: limits
    when: size(vars.was.attachments) > 0
    foreach: { in: [InstanceEBSIOPSExceededCheck, InstanceEBSThroughputExceededCheck], as: metric }
    steps:
      - id: exceeded
        action: aws.metric
        with: { namespace: AWS/EC2, metric: "${metric}", dimensions: { InstanceId: "${vars.was.attachments[0].instanceId}" } }
      - id: notInstance
        assert: steps.exceeded.average < 0.5
        message: ${vars.was.attachments[0].instanceId} is at its own limit (${metric}). Move the pod to a larger instance.
  - set:                                  # within what EBS allows for the size, and what every instance type can attach
      iops: >-
        max([vars.was.iops, min([vars.was.iops * params.percent / 100,
        vars.was.size * (vars.was.volumeType == "io1" ? 50 : 500), vars.was.volumeType == "gp3" ? 16000 : 32000])])
  - set: { throughput: "max([vars.was.throughput, min([vars.was.throughput * params.percent / 100, vars.iops / 4, 1000])])" }
  - id: notGp2
    assert: vars.was.volumeType != "gp2"
    message: ${params.id} is a gp2 volume, whose IOPS follow its size. Convert it to gp3, which needs no downtime.
  - id: possible
    assert: vars.was.volumeType in ["gp3", "io1", "io2"] && (vars.iops > vars.was.iops || vars.throughput > vars.was.throughput)
    message: ${params.id} (${vars.was.volumeType}, ${vars.was.iops} IOPS) cannot be made faster here. Change its type or size.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Raise the IOPS and throughput of ${params.id}
      finding:
        object: ${params.id}
        cause: >-
          ${params.id} has ${vars.was.iops} IOPS and ${vars.was.throughput} MiB/s, and ${ steps.limits.orValue([]).exists(l,
          l.steps.exceeded.found.orValue(false)) ? "its instance reports no limit" : "it is not known whether its instance is the
          limit"}.
        advice: >-
          It would take a snapshot and raise them to ${vars.iops} and ${vars.throughput}. Check what reads and writes so much,
          such as a backup.
        before: ${vars.was.iops} IOPS, ${vars.was.throughput} MiB/s
        after: ${vars.iops} IOPS, ${vars.throughput} MiB/s
  - id: faster
    title: Take a snapshot and speed the volume up
    gate: >-
      Take a snapshot of ${params.id}, and raise it from ${vars.was.iops} to ${vars.iops} IOPS, with ${vars.throughput} MiB/s?
      It costs more from then on, and the snapshot stays.
    guards:
      - volume-modifiable: { id: "${params.id}" }
    steps:
      - { id: snapshot, run: volume-snapshot, with: { id: "${params.id}" } }
      - id: modify
        title: Raise IOPS and throughput
        action: aws.ec2.grow-volume
        with: { volumeId: "${params.id}", iops: "${vars.iops}", throughput: "${vars.throughput}" }
        undo: { none: EBS takes no other change for hours. Lower the values manually later. }
  - id: raised
    action: aws.call
    with: { service: ec2, operation: DescribeVolumes, params: { volumeIds: ["${params.id}"] } }
    until: result.volumes.exists(v, v.iops >= vars.iops && v.throughput >= vars.throughput)
    status: the volume has ${listed(result.volumes.map(v, string(v.iops) + " IOPS, " + string(v.throughput) + " MiB/s"), "-")}
    within: 30m
