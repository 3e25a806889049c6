runbook: aws-batch-rerun
title: Submit a failed job of AWS Batch again
category: batch
owner: "@platform-sre"
summary: >-
  Reports why a job failed. After approval, resubmits it with the same queue, definition, parameters, command, resources and timeout, and
  waits for it to finish. An undo terminates the new job, but what it has written stays. Tasuki cannot read the values
  of environment variables, so the job definition's values apply. Array, multi-node and EKS jobs, dependent jobs, and a
  disabled queue or compute environment need manual work.
symptoms: [AWS Batch job failed, Spot host was terminated under a job, essential container in task exited]
target: account
region: ${params.region}
max-duration: 12h
lock: batch/${params.job}
premise:                                  # checked again after approval; if false, the run ends
  - job-not-resubmitted: { job: "${params.job}" }
parameters:
  job: { type: string, pattern: "[-0-9a-f]{36}", description: Id of the job that failed }
  region: { type: string, default: "", max: 30, description: Empty for the account's first region }
  within: { type: duration, default: 2h, min: 1m, max: 12h, description: How long the new job may take }
triggers:
  - source: eventbridge
    when: alert.name == "Batch Job State Change" && alert.detail.status == "FAILED" && !alert.detail.jobId.contains(":")
    target: ${alert.account}
    with: { job: "${alert.detail.jobId}", region: "${alert.region}" }
    start: propose

preflight:
  - id: old
    action: aws.call
    with: { service: batch, operation: DescribeJobs, params: { jobs: ["${params.job}"] } }
    evidence: The job that failed
    keep:
      jobs: >-
        result.jobs.filter(j, j.status == "FAILED" && j.arrayProperties.size == 0 && j.container.image != "").map(j, j.jobName)
      queue: result.jobs[?0].jobQueue.orValue("")
      definition: result.jobs[?0].jobDefinition.orValue("")
      parameters: result.jobs[?0].parameters.orValue({})
      command: result.jobs[?0].container.command.orValue([])
      resources: compact(result.jobs[?0].container.resourceRequirements.orValue([]), [])
      seconds: result.jobs[?0].timeout.attemptDurationSeconds.orValue(0)
      share: result.jobs[?0].shareIdentifier.orValue("")
      priority: result.jobs[?0].schedulingPriority.orValue(0)
      variables: result.jobs[?0].container.environment.orValue([]).map(e, e.name)
      why: result.jobs.map(j, j.statusReason + " " + j.container.reason).join("").trim()
      log: result.jobs[?0].container.logStreamName.orValue("")
      exits: >-                           # an attempt that lost its host says nothing about the job
        result.jobs[?0].attempts.orValue([]).map(a, a.statusReason.startsWith("Host EC2") || a.statusReason.contains("Spot") ? 0 : a.container.exitCode)
  - id: plain
    assert: size(steps.old.jobs) == 1
    message: ${params.job} is unknown, has not failed, or is not a single-container job.

decide:
  - id: sameAgain                         # execute once the cause is fixed
    when: run.mode == "diagnose" && steps.old.exits.exists(code, code != 0 && size(steps.old.exits.filter(other, other == code)) > 1)
    finish:
      outcome: handed-over
      finding:
        object: ${steps.old.jobs[0]}
        cause: 'The batch job ${steps.old.jobs[0]} failed repeatedly with the same exit code: ${steps.old.why}.'
        advice: 'Another run would probably fail too, so fix the cause first. Its log stream: ${listed(steps.old.log, "none")}.'
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Submit ${steps.old.jobs[0]} again
      finding:
        object: ${steps.old.jobs[0]}
        cause: 'The batch job ${steps.old.jobs[0]} failed: ${steps.old.why}.'
        advice: 'Check whether running it twice is safe, and its log stream: ${listed(steps.old.log, "none")}.'
      message: >-
        ${steps.old.jobs[0]} failed: ${steps.old.why}. It would resubmit it. Check whether running it twice is safe, and its
        log stream: ${listed(steps.old.log, "none")}.

act:
  - id: submit
    title: Submit the job again
    gate: >-
      Submit ${steps.old.jobs[0]} once more? It starts from the beginning. If any of these variables was set at its
      submission, deny this request and submit it manually: ${listed(steps.old.variables, "none")}.
    action: aws.call
    with:
      service: batch
      operation: SubmitJob
      params:
        jobName: rerun-${params.job}
        jobQueue: ${steps.old.queue}
        jobDefinition: ${steps.old.definition}
        parameters: ${steps.old.parameters}
        containerOverrides:               # what is left out falls back to the job definition
          command: ${optional.ofNonZeroValue(steps.old.command)}
          resourceRequirements: ${optional.ofNonZeroValue(steps.old.resources)}
        timeout: '${steps.old.seconds > 0 ? optional.of(dyn({"attemptDurationSeconds": steps.old.seconds})) : optional.none()}'
        shareIdentifier: ${optional.ofNonZeroValue(steps.old.share)}
        schedulingPriorityOverride: ${optional.ofNonZeroValue(steps.old.priority)}
    undo:
      - id: terminate
        title: Terminate the new job
        when: steps.submit.jobId.hasValue()
        action: aws.call
        with: { service: batch, operation: TerminateJob,
                params: { jobId: "${steps.submit.jobId.value()}", reason: "Undone by ${run.id}" } }

verify:
  - id: ended
    title: The new job ends
    action: aws.call
    with: { service: batch, operation: DescribeJobs, params: { jobs: ["${steps.submit.jobId}"] } }
    keep: { status: 'result.jobs[?0].status.orValue("")', why: 'result.jobs[?0].statusReason.orValue("")' }
    until: result.status in ["SUCCEEDED", "FAILED"]
    status: 'the job is ${listed(result.status, "-")}; reason: ${listed(result.why, "none")}'
    every: '${params.within < duration("10m") ? duration("5s") : duration("1m")}'
    within: ${params.within}
  - { id: succeeded, assert: steps.ended.status == "SUCCEEDED", message: "It failed again: ${steps.ended.why}", on-failure: hold }
