guard: job-not-resubmitted
title: Nobody has resubmitted the AWS Batch job
region: ${params.region}
parameters:
  job: { type: string, description: Its id }
  region: { type: string, description: Empty for the target's region }
steps:
  - id: failed
    action: aws.call
    with: { service: batch, operation: DescribeJobs, params: { jobs: ["${params.job}"] } }
    keep: { queue: 'result.jobs[?0].jobQueue.orValue("")' }
  - id: reruns
    action: aws.call
    with: { service: batch, operation: ListJobs, complete: true,
            params: { jobQueue: "${steps.failed.queue}", filters: [{ name: JOB_NAME, values: ["rerun-${params.job}"] }] } }
  - { id: first, assert: size(steps.reruns.jobSummaryList) == 0, message: "It was submitted again already, as rerun-${params.job}." }
