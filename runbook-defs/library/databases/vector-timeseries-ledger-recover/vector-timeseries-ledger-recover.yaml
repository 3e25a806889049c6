runbook: vector-timeseries-ledger-recover
title: Recover a store of vectors or time series
category: databases
owner: "@platform-sre"
summary: >-
  If people agree, it gives a full domain of OpenSearch half as much disk again, or has a knowledge base of Bedrock read
  its documents anew. Both stay. Of Timestream for InfluxDB it only says the state. QLDB has ended, and Timestream for
  LiveAnalytics takes no new customers: for those it says where to go. Red indexes, snapshots, the capacity of
  OpenSearch Serverless and the quality of answers are left to a person.
symptoms:
  - OpenSearch is red or blocks writes
  - Bedrock knowledge base or vector search misses documents
  - Timestream or InfluxDB fails
  - QLDB ledger is gone
target: account
max-duration: 6h                          # waits, holds and waiting for people do not count
lock: store/${params.store}/${params.name}
premise:                                  # checked again after approval; if false, the run ends
  - alarm-fires: { alarm: "${params.alarm}", region: "${params.region}" }
parameters:
  name: { type: string, max: 100, description: Name of the domain; else the id }
  store: { type: string, default: opensearch, choices: [opensearch, knowledge-base, influxdb, liveanalytics, qldb],
           description: What it names }
  alarm: { type: string, default: "", max: 255, description: The CloudWatch alarm that shows the trouble }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
triggers:
  - source: cloudwatch
    when: >-
      alert.labels.namespace == "AWS/ES" && alert.labels.metric in
      ["FreeStorageSpace", "ClusterIndexWritesBlocked", "ClusterStatus.red", "ClusterStatus.yellow", "JVMMemoryPressure"]
    target: ${alert.account}
    with: { name: "${alert.labels.DomainName}", alarm: "${alert.name}", region: "${alert.region}" }
    start: propose

steps:
  # What AWS has ended or closed.
  - when: params.store == "qldb"
    finish:
      outcome: handed-over
      message: >-
        QLDB ended on 2025-07-31, and only what you exported of its journal to S3 is left. Keep that; s3-object-recover
        brings deleted files back. Move to audit tables in Aurora PostgreSQL, or to DynamoDB with streams.
  - when: params.store == "liveanalytics"
    finish:
      outcome: handed-over
      message: >-
        Timestream for LiveAnalytics has taken no new customers since 2025-06-20. Look at rejected records and at the retention
        of the memory store, restore from AWS Backup, and plan a move to Timestream for InfluxDB.
  - when: params.store == "influxdb"
    steps:
      - id: influx
        action: aws.call
        with: { service: timestream-influxdb, operation: GetDbInstance, region: "${params.region}",
                params: { identifier: "${params.name}" } }
      - finish:
          outcome: handed-over
          message: >-
            ${steps.influx.name} is ${steps.influx.status} (${steps.influx.dbInstanceType}, ${steps.influx.allocatedStorage} GiB,
            ${steps.influx.deploymentType}). Look at its disk, memory and number of series. Reboot, enlarge or restore it by hand.

  # Each of these two has its finding and its question.
  - id: domain
    when: params.store == "opensearch"
    run: search-domain-grow
    with: { name: "${params.name}", region: "${params.region}" }
  - id: base
    when: params.store == "knowledge-base"
    run: search-knowledge-sync
    with: { id: "${params.name}", region: "${params.region}" }
  - { id: calm, run: alarm-calms, with: { alarm: "${params.alarm}", region: "${params.region}" } }
  - finish: { outcome: done,
              message: "${params.name} is changed as agreed. Try a write, and some searches whose answers you know." }
