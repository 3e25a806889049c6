guard: db-restorable
title: The database is still there, and has a backup
parameters:
  database: { type: string, description: Its identifier }
  kind: { type: string, choices: [cluster, instance, table], description: What it identifies }
steps:
  - { id: backup, run: db-backup-window, with: { database: "${params.database}", kind: "${params.kind}" } }
  - assert: steps.backup.exists
    message: Somebody has switched the backup of ${params.database} off. Look at its snapshots.
