block: job-state
title: Read a Job, its CronJob, and the Jobs started since
parameters:
  namespace: { type: name, description: Its namespace }
  job: { type: name, description: Its name }
steps:
  - id: job
    action: kubernetes.get
    with: { apiVersion: batch/v1, kind: Job, namespace: "${params.namespace}", name: "${params.job}" }
    keep:
      uid: string(result.metadata.uid)
      created: string(result.metadata.creationTimestamp)
      cronJob: result.metadata.?ownerReferences.orValue([]).filter(o, o.kind == "CronJob").map(o, string(o.name))[?0].orValue("")
      owned: size(result.metadata.?ownerReferences.orValue([])) > 0
      complete: result.?status.?conditions.orValue([]).exists(c, c.type == "Complete" && c.status == "True")
      failure: >-
        result.?status.?conditions.orValue([]).filter(c, c.type == "Failed" && c.status == "True")
        .map(c, string(c.?reason.orValue("Failed")))[?0].orValue("")
  - set: { rerun: '(size(params.job) > 57 ? "r" + params.job.substring(size(params.job) - 56) : params.job) + "-rerun"' }
  - id: others
    action: kubernetes.list
    with: { apiVersion: batch/v1, kind: Job, namespace: "${params.namespace}", limit: 2000 }
    keep:
      rerun: result.items.exists(j, j.metadata.name == vars.rerun)
      later: >-                           # those that have not failed
        result.items.filter(j, j.metadata.creationTimestamp > steps.job.created
        && j.metadata.?ownerReferences.orValue([]).exists(o, o.kind == "CronJob" && o.name == steps.job.cronJob)
        && !j.?status.?conditions.orValue([]).exists(c, c.type == "Failed" && c.status == "True")).map(j, string(j.metadata.name))
      active: >-
        result.items.filter(j, j.metadata.name != params.job && j.?status.?active.orValue(0) > 0
        && j.metadata.?ownerReferences.orValue([]).exists(o, o.name == steps.job.cronJob)).map(j, string(j.metadata.name))
outputs:
  job: steps.job
  rerun: vars.rerun
  open: "!steps.job.complete && !steps.others.rerun"
  later: steps.others.later
  active: steps.others.active
