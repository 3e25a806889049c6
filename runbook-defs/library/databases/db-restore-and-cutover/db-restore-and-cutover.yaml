runbook: db-restore-and-cutover
title: Restore a database to a point in time, and switch to it
category: databases
owner: "@platform-sre"
summary: >-
  For RDS, Aurora, DocumentDB, Neptune and DynamoDB in the target's region. After approval, it restores a copy next to the damaged
  database. You check the data and stop the writers. After a second approval, the copy takes over the name and endpoint. For
  DynamoDB, it changes the "variable" that names the table in one namespace instead. With "appUrl" it ends by testing the
  application. Nothing is deleted, so you pay for both. Writes after the restore time, deleted databases, elastic clusters of
  DocumentDB, Neptune Analytics, and the settings and other clients of a table need manual work.
symptoms:
  - rows or a table were deleted by mistake
  - data in the database is corrupt
  - bad migration needs a point-in-time restore from backup
target: account
max-duration: 24h                         # waits, holds and waiting for responders do not count
lock: database/${params.database}
premise:                                  # checked again after approval; if false, the run ends
  - db-restorable: { database: "${params.database}", kind: "${params.kind}" }
parameters:
  database: { type: string, pattern: "[-A-Za-z0-9_.]{1,200}", description: "The RDS identifier, or the name of the DynamoDB table" }
  kind: { type: string, default: cluster, choices: [cluster, instance, table], description: The kind of database }
  time: { type: timestamp, optional: true, description: "A time just before the damage. Without it, the latest state is restored, including the damage" }
  probeSchema: { type: string, default: "", description: The database in which to test a write; empty skips the test }
  probeLogin: { type: secret, default: "secret:env/DB_PROBE_LOGIN", description: User and password for that write }
  appUrl: { type: url, optional: true, description: A page of the application that reads the database; it must answer at the end }
  variable: { type: string, default: "", pattern: "[-._a-zA-Z0-9]{0,253}", description: "For DynamoDB, the variable that names the table, such as ORDERS_TABLE" }
  cluster: { type: cluster, optional: true, description: The Kubernetes cluster whose workloads have that variable }
  namespace: { type: name, default: default, description: Their namespace }

steps:
  # Diagnose.
  - { id: backup, run: db-backup-window, with: { database: "${params.database}", kind: "${params.kind}" } }
  - when: "!steps.backup.exists"
    finish:
      outcome: handed-over
      message: ${params.database} has no continuous backup. Check its snapshots and AWS Backup.
  - assert: params.variable == "" || (params.kind == "table" && params.cluster.hasValue())
    message: '"variable" is for kind=table, and needs "cluster".'
  - set:
      time: params.time.orValue(steps.backup.latest)
      stem: >-                            # RDS takes no two hyphens in a row
        (params.database.substring(0, min([size(params.database), 40])) + "-" + string(int(run.started))).replace("--", "-")
  - assert: vars.time >= steps.backup.earliest && vars.time <= steps.backup.latest
    message: >-
      The backup covers ${steps.backup.earliest} to ${steps.backup.latest}, and ${vars.time} is outside of that. Check
      the time zone. For an earlier time, check snapshots.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      message: >-
        ${params.database} (${steps.backup.engine}) can be restored to any time from ${steps.backup.earliest} to
        ${steps.backup.latest}. It would restore a copy as of ${vars.time}, which lacks the writes of the ${counted((run.started -
        vars.time).getMinutes(), "minute")} since. Check when the damage began, and who writes to it.

  # Restore beside it. Applications notice nothing yet.
  - id: copy
    title: Restore ${vars.stem}-new
    gate: >-
      Restore ${params.database} as of ${vars.time} as ${vars.stem}-new? That can take hours, and the copy costs as much
      as the original until you delete it. The original is not touched. Approve only if the damage came after that time.
    run: db-copy
    with: { database: "${params.database}", kind: "${params.kind}", name: "${vars.stem}-new", time: "${vars.time}" }
  - when: params.kind == "table" && params.variable == ""
    finish:
      outcome: handed-over
      message: >-
        The table ${vars.stem}-new has the items of ${vars.time}. DynamoDB cannot rename it: copy items back, or point the
        applications at it. Before that set its TTL, tags, auto scaling, streams, alarms, policies and backups.
  - id: prepared
    when: params.kind == "table"
    ask:
      who: ["@owner"]
      text: The table ${vars.stem}-new has the items of ${vars.time}. Check it. If only some items are needed, copy them back and abort this run.
      checklist:
        - The copy has the data, without the damage.
        - The IAM policies of the applications allow the new table.
        - It has the TTL, tags, auto scaling, streams, alarms and backups that it needs; a restore copies none of them.
        - Everything that writes to the original is stopped.
      within: 12h
  - id: repoint
    when: params.kind == "table"
    target: ${params.cluster.value()}
    run: table-switch
    with: { namespace: "${params.namespace}", variable: "${params.variable}", from: "${params.database}", to: "${vars.stem}-new" }
  - id: checked
    when: params.kind != "table"
    ask:
      who: ["@owner"]
      text: >-
        The copy answers at ${steps.copy.endpoint}. Settings that differ from the original:
        ${listed(steps.copy.differences, "none")}. Check it. If only some rows are needed, copy them back and abort this run.
      checklist:
        - The copy has the data, without the damage.
        - Its passwords, as of that time, work for the applications.
        - Everything that writes to the original is stopped.
      within: 12h

  # Switch. An undo swaps the names back, when a responder orders it.
  - id: switch
    title: Give the copy the name ${params.database}
    when: params.kind != "table"
    gate: >-
      Switch ${params.database} to the data of ${vars.time}? All connections break for some minutes. Later writes remain
      in ${vars.stem}-old, as do its replicas and proxies. ${steps.checked.by.value()} has checked the copy.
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
  - set: { writes: 'params.probeSchema != "" && steps.backup.engine.matches("postgres|mysql|mariadb")' }
  - id: writable
    when: vars.writes
    run: db-writable
    with: { engine: "${steps.backup.engine}", port: "${steps.backup.port}", schema: "${params.probeSchema}",
            host: "${steps.switchInstance.endpoint.orValue(steps.switchCluster.endpoint.orValue(''))}",
            login: "${params.probeLogin}" }
  - id: resumed
    when: params.appUrl.hasValue()
    ask:
      who: ["@owner"]
      text: The switch is done. Move any proxy, start what you have stopped, and restart clients that keep old connections. The application is tested next.
      within: 4h
  - { id: application, when: params.appUrl.hasValue(), run: application-connects, with: { url: "${params.appUrl.value()}" } }
  - set: { tested: 'translated(params.appUrl.hasValue() ? "The application answers." : "The application was not tested; start its writers again.")' }
  - id: switched
    when: params.kind == "table"
    finish:
      outcome: done
      verified: ${params.appUrl.hasValue()}
      message: >-
        ${params.namespace} uses ${vars.stem}-new. ${vars.tested.en} Change ${params.variable} in its source too, and switch the other
        clients. Keep ${params.database} for three days at least: it has the later writes.
  - finish:
      outcome: done
      verified: ${vars.writes || params.appUrl.hasValue()}
      message: >-
        ${params.database} has the data of ${vars.time}.${!vars.writes ? " No write was tested." : ""} Proxies and replicas stay
        with the old one until you move them. ${vars.tested.en} Keep ${vars.stem}-old for three days at least: it has the later writes.${
        "masterUserSecret" in steps.copy.differences ? " The managed master password stays with it, and is rotated and deleted with it:"
        + " turn password management on for " + params.database + ", and give clients the new secret." : ""}${
        "resourceId" in steps.copy.differences ? " IAM logins fail until the policies with rds-db:connect name the new resource id." : ""}
