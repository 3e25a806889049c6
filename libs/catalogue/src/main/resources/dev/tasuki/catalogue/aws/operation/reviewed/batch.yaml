secret: [KeyValuePair.value, EksContainerEnvironmentVariable.value, LogConfiguration.options]
looks:
  named: { by: ListJobs, with: { jobQueue: "${params.jobQueue}", filters: [{ name: JOB_NAME, values: ["${params.jobName}"] }] } }
changes:
  UpdateComputeEnvironment: { risk: disruptive, repeat: ask }
  UpdateJobQueue: { risk: disruptive, repeat: safe }
  SubmitJob:
    risk: disruptive
    repeat: probe
    look: named
    probe:
      happened: result.jobSummaryList.exists_one(j, j.createdAt >= int(since) * 1000)
      # A new job may be listed late, so an empty list is no proof.
      answer: { jobName: "${params.jobName}", jobId: "${result.jobSummaryList.filter(j, j.createdAt >= int(since) * 1000)[0].jobId}" }
  TerminateJob: { risk: disruptive, repeat: safe }
