guard: job-not-rerun
title: The Job has not succeeded or been rerun, and no other Job of its CronJob is running
parameters:
  namespace: { type: name, description: Its namespace }
  job: { type: name, description: Its name }
steps:
  - { id: latest, run: job-state, with: { namespace: "${params.namespace}", job: "${params.job}" } }
  - id: open
    assert: steps.latest.open && size(steps.latest.active) == 0
    message: ${params.job} has succeeded or was run again, or another Job of its CronJob runs now.
