test: batch-rerun
given:
  target: { name: prod-a }
  params: { namespace: shop, job: bill-1 }
  answers:
    job:
      metadata: { uid: u1, creationTimestamp: "2026-01-05T02:00:00Z", ownerReferences: [{ kind: CronJob, name: bill }] }
      status: { conditions: [{ type: Failed, status: "True", reason: BackoffLimitExceeded }] }
    others: {}
    why: { workload: Job/bill-1, finding: { en: "Job/bill-1 has failed (BackoffLimitExceeded)." }, causes: [{ kind: job-failed, related: true, fix: { action: rerun, namespace: shop, object: Job/bill-1 } }] }
    log: { containers: [{ text: "starting\nconnection refused\n" }] }
    schedule: {}
    stop: { gone: true }
    succeeded: { status: { conditions: [{ type: Complete, status: "True" }] } }
  responders: [{ at: again, by: hanako, approve: true }]
cases:
  - name: diagnose says how it failed
    mode: diagnose
    responders: []
    expect: { outcome: done, ran: [], message: "(BackoffLimitExceeded). It began at" }
  - name: the diagnosis of an alert ends if the Job is gone
    mode: diagnose
    requester: "alert:main"
    answers: { job: { error: not-found, message: there is no Job shop/bill-1 } }
    responders: []
    expect: { outcome: failed, message: "The diagnosis could not be finished: there is no Job" }
  - name: the diagnosis of an alert says that it went on without the logs
    mode: diagnose
    requester: "alert:main"
    answers: { log: { error: denied } }
    responders: []
    expect: { outcome: done, message: "One check could not be made." }
  - name: a responder who diagnoses is asked if the Job is gone
    mode: diagnose
    answers: { job: { error: not-found } }
    responders: [{ at: it/job, by: taro, choose: abort, reason: gone }]
    expect: { outcome: aborted }
  - name: a Job that failed is run again while the schedule rests
    expect: { outcome: done, ran: [suspend, start], finally: [resume], inputs: { start: { job: bill-1-rerun } } }
  - name: a Job that still runs is not deleted unless someone says so
    answers:
      job: { metadata: { uid: u1, creationTimestamp: "2026-01-05T02:00:00Z", ownerReferences: [{ kind: CronJob, name: bill }] } }
    responders: []
    expect: { outcome: refused, ran: [], message: deleteRunning=true }
  - name: a Job that hangs is deleted first, and an abort resumes the schedule
    params: { deleteRunning: true }
    answers:
      job: { metadata: { uid: u1, creationTimestamp: "2026-01-05T02:00:00Z", ownerReferences: [{ kind: CronJob, name: bill }] } }
      succeeded: { error: denied }
    more-responders: [{ at: succeeded, by: taro, choose: abort, reason: cannot be seen }]
    expect: { outcome: aborted, ran: [suspend, stop, start], finally: [resume] }
  - name: a second failure is said, and a schedule that someone suspended stays so
    answers: { schedule: { spec: { suspend: true } }, succeeded: { status: { conditions: [{ type: Failed, status: "True" }] } } }
    expect: { outcome: failed, ran: [start], finally: [], message: failed too }
  - name: no Job is run again twice
    answers: { others: { items: [{ metadata: { name: bill-1-rerun, creationTimestamp: "2026-01-05T03:00:00Z" } }] } }
    responders: []
    expect: { outcome: no-action, ran: [] }
  - name: the schedule starts a Job before approval
    answers:
      job-not-rerun/latest/others:
        - {}
        - items:
            - metadata: { name: bill-2, creationTimestamp: "2026-01-05T09:00:00Z", ownerReferences: [{ kind: CronJob, name: bill }] }
              status: { active: 1 }
    expect: { outcome: no-action, ran: [], message: runs now }
  - name: an alert names the Job
    alert: { name: KubeJobFailed, labels: { cluster: prod-a, namespace: shop, job_name: bill-1 } }
    expect: { starts: { params: { job: bill-1 } } }
  - name: no rerun is proposed after a memory kill
    mode: diagnose
    answers:
      why: { workload: Job/bill-1, finding: { en: "OOMKilled" }, causes: [{ kind: memory-limit, related: true, fix: { action: manual } }] }
    responders: []
    expect: { outcome: handed-over, message: OOMKilled, ran: [] }
  - name: a failed Job without a CronJob is copied
    answers: { job: { metadata: { uid: u1, creationTimestamp: "2026-01-05T02:00:00Z" },
                      status: { conditions: [{ type: Failed, status: "True" }] } } }
    expect: { outcome: done, ran: [copy], inputs: { copy: { failed: bill-1, job: bill-1-rerun } } }
  - name: a rerun that failed is not copied
    params: { job: bill-1-rerun }
    answers: { job: { metadata: { uid: u1, creationTimestamp: "2026-01-05T02:00:00Z" },
                      status: { conditions: [{ type: Failed, status: "True" }] } } }
    responders: []
    expect: { outcome: refused, ran: [] }
  - name: a running Job without a CronJob is not deleted, since its spec would be lost
    params: { deleteRunning: true }
    answers: { job: { metadata: { uid: u1, creationTimestamp: "2026-01-05T02:00:00Z" } } }
    responders: []
    expect: { outcome: refused, ran: [] }
  - name: a Job of an operator is not copied
    answers: { job: { metadata: { uid: u1, creationTimestamp: "2026-01-05T02:00:00Z", ownerReferences: [{ kind: Backup, name: b }] },
                      status: { conditions: [{ type: Failed, status: "True" }] } } }
    responders: []
    expect: { outcome: refused, ran: [] }
