runbook: vector-timeseries-ledger-recover
title: Recover a vector or time series store
category: databases
owner: "@platform-sre"
summary: >-
  After approval, it adds 50 % more storage to a full OpenSearch domain, or resyncs the documents of a Bedrock knowledge
  base. Neither is undone. For Timestream for InfluxDB it only reports the state. QLDB has been discontinued, and
  Timestream for LiveAnalytics takes no new customers: for those it suggests where to migrate. Red indexes, snapshots,
  OpenSearch Serverless capacity and the quality of answers need manual work.
symptoms:
  - OpenSearch is red or blocks writes
  - Bedrock knowledge base or vector search misses documents
  - Timestream or InfluxDB fails
  - QLDB ledger is gone
target: account
region: ${params.region}
max-duration: 6h                          # waits, holds and waiting for responders do not count
lock: store/${params.store}/${params.name}
premise:                                  # checked again after approval; if false, the run ends
  - alarm-fires: { alarm: "${params.alarm}" }
parameters:
  name: { type: string, max: 100, description: "The name of the domain, or the id of any other store" }
  store: { type: string, default: opensearch, choices: [opensearch, knowledge-base, influxdb, liveanalytics, qldb],
           description: The kind of resource }
  alarm: { type: string, default: "", max: 255, description: The CloudWatch alarm that shows the problem }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
triggers:
  - source: any
    when: alert.failure == "search-unhealthy" && alert.object.resourceType == "search-domain"
    target: ${alert.object.account}
    with: { name: "${alert.object.resource}", alarm: "${alert.object.?alarm}", region: "${alert.object.?region}" }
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
        Timestream for LiveAnalytics has taken no new customers since 2025-06-20. Check rejected records and the retention of
        the memory store, restore from AWS Backup, and plan a move to Timestream for InfluxDB.
  - when: params.store == "influxdb"
    steps:
      - id: influx
        action: aws.call
        with: { service: timestream-influxdb, operation: GetDbInstance,
                params: { identifier: "${params.name}" } }
      - finish:
          outcome: handed-over
          message: >-
            ${steps.influx.name} is ${steps.influx.status} (${steps.influx.dbInstanceType}, ${steps.influx.allocatedStorage} GiB,
            ${steps.influx.deploymentType}). Check its disk, memory and number of series. Reboot, enlarge or restore it manually.

  # Each of these two has its own finding and approval.
  - id: domain
    when: params.store == "opensearch"
    run: search-domain-grow
    with: { name: "${params.name}" }
  - id: base
    when: params.store == "knowledge-base"
    run: search-knowledge-sync
    with: { id: "${params.name}" }
  - { id: calm, run: alarm-calms, with: { alarm: "${params.alarm}" } }
  - finish:
      outcome: done
      message: '${params.name} was changed as approved. No request was tested: try a write, and some searches whose answers you know.'
