guard: db-sessions-harm
title: Sessions still block or fill the database
parameters:
  database: { type: name, description: Its name in tasuki.yml }
steps:
  - { id: latest, title: Read the sessions, action: sql.sessions, with: { database: "${params.database}" } }
  - { id: still, assert: steps.latest.cause != "", message: "${steps.latest.summary.en}" }
