runbook: db-restore-and-cutover
title: Restore a database to a point in time, and switch to it
category: databases
owner: "@platform-sre"
summary: >-
  For RDS, Aurora and DynamoDB in the target's region. If a person agrees, it restores a copy beside the damaged
  database. A person checks the data and stops the writers. After a second approval, the copy of RDS or Aurora takes over
  name and endpoint; applications of DynamoDB are switched by hand. Nothing is deleted, so both cost money. Writes
  after the point in time, deleted databases, DocumentDB and Neptune are left to a person.
symptoms:
  - rows or a table were deleted by mistake
  - data in the database is corrupt
  - bad migration needs a point-in-time restore from backup
target: account
max-duration: 24h                         # waits, holds and waiting for people do not count
lock: database/${params.database}
premise:                                  # checked again after approval; if false, the run ends
  - db-restorable: { database: "${params.database}", kind: "${params.kind}" }
parameters:
  database: { type: string, pattern: "[-A-Za-z0-9_.]{1,200}", description: Its identifier in RDS or the table's name }
  kind: { type: string, default: cluster, choices: [cluster, instance, table], description: What it identifies }
  time: { type: timestamp, optional: true, description: "Just before the damage. Without it, the latest state, damage included" }
  probeSchema: { type: string, default: "", description: The database in which to try a write; empty tries none }
  probeLogin: { type: secret, default: "secret:env/DB_PROBE_LOGIN", description: User and password for that write }

steps:
  # Look.
  - { id: backup, run: db-backup-window, with: { database: "${params.database}", kind: "${params.kind}" } }
  - when: "!steps.backup.exists"
    finish:
      outcome: handed-over
      message: ${params.database} has no continuous backup. Look at its snapshots and at AWS Backup.
  - assert: '!(steps.backup.engine in ["docdb", "neptune"])'
    message: ${params.database} is of ${steps.backup.engine}. Restore it in its own console.
  - set:
      time: params.time.orValue(steps.backup.latest)
      stem: >-                            # RDS takes no two hyphens in a row
        (params.database.substring(0, min([size(params.database), 40])) + "-" + string(int(run.started))).replace("--", "-")
  - assert: vars.time >= steps.backup.earliest && vars.time <= steps.backup.latest
    message: >-
      The backup reaches from ${steps.backup.earliest} to ${steps.backup.latest}, and ${vars.time} is outside of that.
      Mind the time zone. For an earlier time, look at snapshots.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      message: >-
        ${params.database} (${steps.backup.engine}) can be restored to any time from ${steps.backup.earliest} to
        ${steps.backup.latest}. It would restore a copy as of ${vars.time}, which lacks the writes of the
        ${counted((run.started - vars.time).getMinutes(), "minute")} since. Look at when the damage began, and at who writes to it.

  # Restore beside it. Applications notice nothing yet.
  - id: copy
    title: Restore ${vars.stem}-new
    gate: >-
      Restore ${params.database} as of ${vars.time} as ${vars.stem}-new? That can take hours, and the copy costs as much
      as the original until you delete it. The original is not touched. Agree only if the damage came after that time.
    run: db-copy
    with: { database: "${params.database}", kind: "${params.kind}", name: "${vars.stem}-new", time: "${vars.time}" }
  - when: params.kind == "table"
    finish:
      outcome: handed-over
      message: >-
        The table ${vars.stem}-new has the items of ${vars.time}. DynamoDB cannot rename it: copy items back, or point the
        applications at it. Before that set its TTL, tags, auto scaling, streams, alarms, policies and backups.
  - id: checked
    ask:
      who: ["@owner"]
      text: >-
        The copy answers at ${steps.copy.endpoint}. Settings that differ from the original:
        ${listed(steps.copy.differences, "none")}. Check it. If only some rows are needed, copy them back and abort this run.
      checklist:
        - The copy has the data, and not the damage.
        - Its passwords, which are those of that time, work for the applications.
        - Everything that writes to the original is stopped.
      within: 12h

  # Switch. An undo swaps the names back, on a person's order.
  - id: switch
    title: Give the copy the name ${params.database}
    gate: >-
      Switch ${params.database} to the data of ${vars.time}? All connections break for some minutes. Later writes stay
      behind in ${vars.stem}-old, as do its replicas and proxies. ${steps.checked.by} has checked the copy.
    steps:
      - id: switchInstance
        title: Swap the names of the instances
        when: params.kind == "instance"
        action: aws.rds.cut-over
        with: { kind: instance, name: "${params.database}", replacement: "${vars.stem}-new", retired: "${vars.stem}-old" }
      - id: switchCluster
        title: Swap the names of the clusters
        when: params.kind == "cluster"
        action: aws.rds.cut-over
        with: { kind: cluster, name: "${params.database}", replacement: "${vars.stem}-new", retired: "${vars.stem}-old" }

  # Verify.
  - id: writable
    when: params.probeSchema != ""
    run: db-writable
    with: { engine: "${steps.backup.engine}", port: "${steps.backup.port}", schema: "${params.probeSchema}",
            host: "${steps.switchInstance.endpoint.orValue(steps.switchCluster.endpoint.orValue(''))}",
            login: "${params.probeLogin}" }
  - finish:
      outcome: done
      message: >-
        ${params.database} has the data of ${vars.time}. Move proxies and replicas first, then restart clients and writers.
        Keep ${vars.stem}-old for three days at least: it has the later writes.
