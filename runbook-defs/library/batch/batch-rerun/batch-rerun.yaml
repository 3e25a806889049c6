runbook: batch-rerun
title: Run a failed Job again
category: batch
owner: "@platform-sre"
summary: >-
  Saves the logs of a Job that failed or hangs. After approval, it suspends the CronJob, starts one new Job from the CronJob's
  current template, waits for it, and resumes the CronJob. A Job that is still running is deleted first, and only with
  "deleteRunning". Each Job is rerun at most once. What a Job writes cannot be undone, and a program that reads the date from the
  clock processes today's data. You must check the results yourself. A failed Job without a CronJob is run again as a copy; one that
  hangs, or that another controller owns, needs manual work. For AWS Batch, use aws-batch-rerun.
symptoms: [nightly batch failed, Job hangs, BackoffLimitExceeded, CronJob did not finish]
target: cluster
temporary: Suspension of the CronJob of ${params.namespace}/${params.job}
max-duration: 12h
lock: job/${params.namespace}/${params.job}
premise:                                  # checked again after approval; if false, the run ends
  - job-not-rerun: { namespace: "${params.namespace}", job: "${params.job}" }
parameters:
  namespace: { type: name, description: Its namespace }
  job: { type: name, description: The Job that failed or hangs }
  deleteRunning: { type: bool, default: false, description: "If the Job is still running, treat it as hung: delete it and its pods" }
  within: { type: duration, default: 2h, min: 1m, max: 12h, description: How long the new Job may take }
triggers:
  - source: any
    when: alert.failure == "job-failed"
    target: ${alert.object.cluster}
    with: { namespace: "${alert.object.namespace}", job: "${alert.object.job}" }
    start: propose

preflight:
  - { id: it, run: job-state, with: { namespace: "${params.namespace}", job: "${params.job}" } }
  - set: { cronJob: steps.it.job.cronJob }
  - id: well
    when: "!steps.it.open"
    finish: { outcome: no-action, message: "${params.job} has succeeded, or was run again as ${steps.it.rerun}." }
  - id: why
    title: Find the cause
    action: kubernetes.diagnose
    with: { namespace: "${params.namespace}", of: "Job/${params.job}" }
  - id: log
    action: kubernetes.logs
    with: { namespace: "${params.namespace}", selector: "batch.kubernetes.io/job-name=${params.job}", lines: 200, since: 7d }
    keep: { cut: result.cut }
    evidence: The logs of the Job
    on-failure: continue                  # its pods may be gone

decide:
  - id: sameAgain                         # such as a memory kill; execute once that is fixed
    when: run.mode == "diagnose" && !params.deleteRunning && (steps.why.offer.runbook != "batch-rerun" || steps.why.offer.team)
    finish: { outcome: handed-over, finding: true, offer: "${steps.why.offer}" }
  - id: ofCronJob
    assert: vars.cronJob != "" || (steps.it.job.failure != "" && !steps.it.job.owned && !params.job.endsWith("-rerun"))
    message: '${params.job} has no CronJob, and it still runs, is a rerun itself, or has another owner. Recreate it from its source. ${steps.why.finding.en}'
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: ${steps.why.offer.title.en}
      finding: true
      message: >-
        It began at ${steps.it.job.created}. Check whether later Jobs did the work: ${listed(steps.it.later, "none")}.
  - id: ended
    assert: steps.it.job.failure != "" || params.deleteRunning
    message: ${params.job} still runs, and may only be slow. If it hangs, start again with deleteRunning=true.

protect:
  - id: schedule
    when: vars.cronJob != ""
    action: kubernetes.get
    with: { apiVersion: batch/v1, kind: CronJob, namespace: "${params.namespace}", name: "${vars.cronJob}" }
    keep: { suspended: "result.?spec.?suspend.orValue(false) == true" }

act:
  - id: again
    gate: >-
      Run ${listed(vars.cronJob, "a copy")} once more, to replace ${params.job}${steps.it.job.failure == "" ? ", which still runs and is DELETED" : ""}?
      It starts from the beginning, and what it writes stays. Later Jobs that have not failed: ${listed(steps.it.later, "none")}.${
      steps.why.causes.exists(c, c.fix.action != "rerun" && c.kind != "job-running") ? " It may fail again. " + steps.why.finding.en : ""}
    lock: cronjob/${params.namespace}/${listed(vars.cronJob, params.job)}
    steps:
      - id: suspend
        title: Suspend the CronJob, so that no two Jobs run at once
        when: "!steps.schedule.suspended.orValue(true)"
        action: kubernetes.patch
        with: { kind: CronJob, namespace: "${params.namespace}", name: "${vars.cronJob}", patch: { spec: { suspend: true } } }
        undo: { none: It is always resumed at the end. }
      - id: stop
        title: Delete the Job that hangs, and its pods
        when: steps.it.job.failure == ""
        action: kubernetes.delete
        with: { kind: Job, namespace: "${params.namespace}", name: "${params.job}", uid: "${steps.it.job.uid}",
                propagation: foreground, within: 4m }
        undo: { none: The new Job takes its place. }
      - id: stopped
        assert: steps.stop.gone.orValue(true)
        message: Pods of ${params.job} are still there. Retry when they are gone.
        on-failure: hold
      - id: start
        title: Start the new Job
        when: vars.cronJob != ""
        action: kubernetes.start-cronjob
        with: { namespace: "${params.namespace}", cronJob: "${vars.cronJob}", job: "${steps.it.rerun}" }
        undo: { none: "The Job keeps running, because stopping it halfway may do more harm. Delete it if it must stop." }
      - id: copy
        title: Start a copy of the Job
        when: vars.cronJob == ""
        action: kubernetes.copy-job
        with: { namespace: "${params.namespace}", failed: "${params.job}", job: "${steps.it.rerun}" }
        undo: { none: "The Job keeps running, because stopping it halfway may do more harm. Delete it if it must stop." }
      - id: succeeded
        title: The new Job succeeds
        action: kubernetes.get
        with: { apiVersion: batch/v1, kind: Job, namespace: "${params.namespace}", name: "${steps.it.rerun}" }
        keep: { conditions: 'result.?status.?conditions.orValue([]).filter(c, c.status == "True").map(c, string(c.type))' }
        until: '"Complete" in result.conditions || "Failed" in result.conditions'
        status: >-
          ${steps.it.rerun} ${"Complete" in result.conditions ? "has succeeded" : "Failed" in result.conditions ? "has failed"
          : "Suspended" in result.conditions ? "is suspended" : "has not ended yet"}
        every: '${params.within < duration("10m") ? duration("5s") : duration("1m")}'
        within: ${params.within}
    finally:
      - id: resume
        title: Resume the CronJob
        when: "!steps.schedule.suspended.orValue(true)"
        action: kubernetes.patch
        with: { kind: CronJob, namespace: "${params.namespace}", name: "${vars.cronJob}", patch: { spec: { suspend: false } } }

verify:
  - id: failedAgain
    when: '"Failed" in steps.succeeded.conditions'
    finish: { outcome: failed, message: "${steps.it.rerun} failed too. Read its logs, and fix the cause." }
  - id: mended
    finish:
      outcome: done
      message: ${steps.it.rerun} has succeeded. Check its results. KubeJobFailed fires until you delete a Job that failed.
