runbook: aws-batch-rerun
story:
  en: A job of AWS Batch failed when its Spot host was taken away.
  ja: スポットのホストが回収され、AWS Batch のジョブが失敗しました。
target: prod
aws:
  resources:
    jobs:
      4c7599ae-0a82-49aa-ba5a-4727fcce14a8:
        { jobName: bill, status: FAILED, statusReason: Host EC2 terminated, jobQueue: nightly, jobDefinition: "bill:3",
          parameters: { day: "0104" }, container: { image: bill, command: [bill, "0104"] } }
  answers:
    - { operation: "batch:DescribeJobs", resource: "jobs/${request.jobs.0}", answer: { jobs: ["${resource}"] } }
    - { operation: "batch:ListJobs", resource: jobs/again-$ROUND, answer: { jobSummaryList: ["${resource}"] } }
    - { operation: "batch:ListJobs", answer: { jobSummaryList: [] } }
    - operation: batch:SubmitJob
      create: jobs/again-$ROUND
      set: { jobId: again-$ROUND, jobName: "${request.jobName}", status: RUNNING, parameters: "${request.parameters}",
             createdAt: 32503680000000 }    # after any request, so that the probe finds it
      then: [{ after-reads: 2, set: { status: SUCCEEDED } }]
      answer: { jobId: again-$ROUND, jobName: "${request.jobName}" }
    - { operation: "batch:TerminateJob", resource: "jobs/${request.jobId}", set: { status: FAILED } }
watch:
  again: { resource: jobs/again-$ROUND }
params: { job: 4c7599ae-0a82-49aa-ba5a-4727fcce14a8, within: 5m }
finding: [Host EC2 terminated]
recovered: [vars.again.status == "SUCCEEDED" && vars.again.parameters.day == "0104"]
undo:
  at: batch:SubmitJob
  restores: ['vars.again.?status.orValue("FAILED") != "FAILED"']    # no job runs, or has run to its end
