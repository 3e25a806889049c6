block: efs-make-elastic
title: Switch an EFS file system from bursting to elastic throughput
parameters:
  id: { type: string, description: Id of the file system }
steps:
  - id: system
    action: aws.call
    with: { service: efs, operation: DescribeFileSystems, params: { fileSystemId: "${params.id}" } }
    keep: { modes: 'result.fileSystems[0].throughputMode + ", " + result.fileSystems[0].performanceMode' }
  - id: bursts
    assert: steps.system.modes == "bursting, generalPurpose"
    message: ${params.id} has the modes ${steps.system.modes}; only a general-purpose one that bursts is switched. Check its clients.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Switch ${params.id} to elastic throughput
      finding:
        object: ${params.id}
        cause: ${params.id} depends on burst credits.
        advice: It would switch to elastic throughput. Check MeteredIOBytes for the cost.
        before: bursting
        after: elastic
  - id: elastic
    title: Switch to elastic throughput
    gate: Switch ${params.id} to elastic throughput? Each GB that is read or written is billed from then on.
    action: aws.call
    with: { service: efs, operation: UpdateFileSystem, params: { fileSystemId: "${params.id}", throughputMode: elastic } }
    undo:
      - id: bursting
        title: Switch back to bursting throughput
        action: aws.call
        with: { service: efs, operation: UpdateFileSystem, params: { fileSystemId: "${params.id}", throughputMode: bursting } }
  - id: switched
    action: aws.call
    with: { service: efs, operation: DescribeFileSystems, params: { fileSystemId: "${params.id}" } }
    until: result.fileSystems.exists(f, f.throughputMode == "elastic" && f.lifeCycleState == "available")
    status: 'state and throughput mode: ${listed(result.fileSystems.map(f, f.lifeCycleState + " " + f.throughputMode), "none")}'
    within: 30m
