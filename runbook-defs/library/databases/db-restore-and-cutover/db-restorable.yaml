guard: db-restorable
title: The database is still there, and has a backup
parameters:
  database: { type: string, description: Its identifier }
  kind: { type: string, choices: [cluster, instance, table], description: The kind of database }
steps:
  - { id: backup, run: db-backup-window, with: { database: "${params.database}", kind: "${params.kind}" } }
  - assert: steps.backup.exists
    message: Someone has switched the backup of ${params.database} off. Check its snapshots.
