test: aws-batch-rerun
given:
  target: { name: prod }
  params: { job: 4c7599ae-0a82-49aa-ba5a-4727fcce14a8 }
  answers:
    old:
      jobs:
        - { jobName: bill, status: FAILED, statusReason: Host EC2 terminated, jobQueue: nightly, jobDefinition: "bill:3",
            parameters: { day: "0104" }, container: { image: bill } }
    job-not-resubmitted/failed: { jobs: [{ jobQueue: nightly }] }
    job-not-resubmitted/reruns: {}
    submit: { jobId: j2 }
    ended: { jobs: [{ status: SUCCEEDED }] }
  responders: [{ at: submit, by: hanako, approve: true }]
cases:
  - name: diagnose says why it failed
    mode: diagnose
    responders: []
    expect: { outcome: done, ran: [], message: Host EC2 terminated }
  - name: a job that fails the same way each time is not offered again
    mode: diagnose
    responders: []
    answers:
      old:
        jobs:
          - jobName: bill
            status: FAILED
            container: { image: bill }
            attempts:
              - { statusReason: Essential container in task exited, container: { exitCode: 3 } }
              - { statusReason: Essential container in task exited, container: { exitCode: 3 } }
    expect: { outcome: handed-over, ran: [] }
  - name: a job that lost its host twice is offered again
    mode: diagnose
    responders: []
    answers:
      old:
        jobs:
          - jobName: bill
            status: FAILED
            container: { image: bill }
            attempts:
              - { statusReason: Host EC2 (instance i-0abc) terminated., container: { exitCode: 137 } }
              - { statusReason: Host EC2 (instance i-0abc) terminated., container: { exitCode: 137 } }
    expect: { outcome: done, ran: [] }
  - name: it is submitted with the same parameters
    expect: { outcome: done, ran: [submit], inputs: { submit: { params: { jobDefinition: "bill:3", parameters: { day: "0104" } } } } }
  - name: an undo terminates the new job
    answers: { ended: { error: denied } }
    more-responders: [{ at: ended, by: taro, choose: undo, reason: wrong day }]
    expect: { undone: [submit], inputs: { submit/undo/terminate: { params: { jobId: j2 } } } }
  - name: someone submits it before approval
    answers: { job-not-resubmitted/reruns: [{}, { jobSummaryList: [{}] }] }
    expect: { outcome: no-action, ran: [], message: again already }
  - name: a failure proposes it
    alert: { source: eventbridge, name: Batch Job State Change, account: "111122223333", region: eu-west-1,
             detail: { status: FAILED, jobId: 4c7599ae-0a82-49aa-ba5a-4727fcce14a8 } }
    expect: { starts: { start: propose } }
  - name: what was set at its submission is set again
    answers:
      old:
        jobs:
          - { jobName: bill, status: FAILED, jobQueue: nightly, jobDefinition: "bill:3", shareIdentifier: billing,
              timeout: { attemptDurationSeconds: 7200 },
              container: { image: bill, resourceRequirements: [{ type: MEMORY, value: "8192" }] } }
    expect:
      inputs:
        submit:
          params: { shareIdentifier: billing, timeout: { attemptDurationSeconds: 7200 },
                    containerOverrides: { resourceRequirements: [{ type: MEMORY, value: "8192" }] } }
