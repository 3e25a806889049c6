block: search-domain-grow
title: Add storage to an OpenSearch domain after approval
summary: Ends the run in diagnose mode, and if storage is not the cause.
region: ${params.region}
parameters:
  name: { type: string, description: Of the domain }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
limits:
  freeStoragePercent: { type: int, default: 25, min: 5, max: 50,
                        description: The free storage in percent below which a search domain is grown }
steps:
  - id: settings
    action: aws.call
    with: { service: opensearch, operation: DescribeDomain,
            params: { domainName: "${params.name}" } }
    evidence: The domain before its change
    keep:
      gib: result.domainStatus.ebsOptions.volumeSize
      kind: result.domainStatus.ebsOptions.volumeType
      iops: result.domainStatus.ebsOptions.iops
      throughput: result.domainStatus.ebsOptions.throughput
      busy: result.domainStatus.processing || result.domainStatus.upgradeProcessing
  - id: health
    action: aws.call
    with: { service: opensearch, operation: DescribeDomainHealth,
            params: { domainName: "${params.name}" } }
    keep: { colour: result.clusterHealth, unassigned: result.totalUnAssignedShards }
  - id: free                              # MiB on the fullest node
    action: aws.metric
    with: { namespace: AWS/ES, metric: FreeStorageSpace, statistic: Minimum,
            dimensions: { DomainName: "${params.name}", ClientId: "${target.id}" } }
  - set: { left: int(steps.free.value / 1024.0), gib: steps.settings.gib + steps.settings.gib / 2 }
  - when: "!steps.free.found || vars.left * 100 >= steps.settings.gib * limits.freeStoragePercent"
    finish:
      outcome: handed-over
      message: >-
        ${params.name} is ${steps.health.colour}, with ${counted(steps.health.unassigned, "shard")} unassigned. Its disks are not known to
        be short, or are not EBS. Check _cluster/allocation/explain and JVM memory. Restore a red index from a snapshot.
  - assert: "!steps.settings.busy"
    message: ${params.name} is being changed already. Wait for the end of that.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Give each node of ${params.name} ${vars.gib} GiB
      finding:
        object: ${params.name}
        cause: The OpenSearch domain ${params.name} is running out of disk space.
        evidence:
          - Its fullest node has ${vars.left} of ${steps.settings.gib} GiB free.
          - Its health is ${steps.health.colour}.
        advice: Check old indexes that can go, and shards of uneven size.
        before: ${steps.settings.gib} GiB
        after: ${vars.gib} GiB
      message: >-
        ${params.name} is ${steps.health.colour}, and its fullest node has ${vars.left} of ${steps.settings.gib} GiB free. It would
        give each node ${vars.gib} GiB. Check old indexes that can go, and shards of uneven size.
  - id: grow
    title: Give each node ${vars.gib} GiB
    gate: >-
      Give each node of ${params.name} ${vars.gib} GiB instead of ${steps.settings.gib}? That costs more, and AWS may move all
      data to new nodes, which takes hours and adds load.
    action: aws.call
    with:
      service: opensearch
      operation: UpdateDomainConfig
      params:
        domainName: ${params.name}
        ebsOptions:                       # type and speed stay, or rise to the least of gp3, such as 3 IOPS for each new GiB
          ebsEnabled: true
          volumeSize: ${vars.gib}
          volumeType: ${optional.ofNonZeroValue(steps.settings.kind)}
          iops: >-
            ${optional.ofNonZeroValue(steps.settings.kind == "io1" ? steps.settings.iops
            : steps.settings.kind == "gp3" ? max([steps.settings.iops, steps.settings.gib * 9 / 2]) : 0)}
          throughput: '${optional.ofNonZeroValue(steps.settings.kind == "gp3" ? max([steps.settings.throughput, vars.gib > 170 ? 250 : 125]) : 0)}'
    undo: { none: The data may no longer fit into smaller disks. }
  - id: grown
    title: The domain has its new disks
    action: aws.call
    with: { service: opensearch, operation: DescribeDomain,
            params: { domainName: "${params.name}" } }
    keep:
      ready: '!result.domainStatus.processing && result.domainStatus.ebsOptions.volumeSize == vars.gib'
      busy: result.domainStatus.processing
      gib: result.domainStatus.ebsOptions.volumeSize
    until: result.ready
    status: 'AWS ${result.busy ? "is changing" : "is not changing"} the domain; each node has ${result.gib} GiB'
    every: 1m
    within: 6h
