runbook: batch-rerun
story:
  en: The nightly billing Job ran out of time.
  ja: 夜間の請求 Job が制限時間を超えて失敗しました。
watch:
  schedule: /apis/batch/v1/namespaces/billing-$ROUND/cronjobs/bill
  failed: /apis/batch/v1/namespaces/billing-$ROUND/jobs/bill-1
  jobs: /apis/batch/v1/namespaces/billing-$ROUND/jobs
arrange:
  - apply:
      apiVersion: batch/v1
      kind: CronJob
      metadata: { namespace: billing-$ROUND, name: bill }
      spec:
        schedule: "0 0 30 2 *"
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers: [{ name: bill, image: "registry.example/bill:3", args: [all], env: [{ name: MODE, value: full }] }]
  - apply:
      apiVersion: batch/v1
      kind: Job
      metadata:
        namespace: billing-$ROUND
        name: bill-1
        ownerReferences: [{ apiVersion: batch/v1, kind: CronJob, name: bill, uid: "${vars.schedule.metadata.uid}" }]
      spec:
        activeDeadlineSeconds: 1
        template: { spec: { restartPolicy: Never, containers: [{ name: bill, image: "registry.example/bill:3", args: [held] }] } }
  - await: vars.failed.status.conditions.exists(c, c.type == "Failed")
alert: { name: KubeJobFailed, labels: { namespace: billing-$ROUND, job_name: bill-1 } }
finding: [DeadlineExceeded, run bill once more]
params: { within: 5m }
kill-at: patch cronjobs
recovered:
  - vars.jobs.items.exists_one(j, j.status.?succeeded.orValue(0) == 1 && j.spec.template.spec.containers[0].env[0].value == "full")
  - vars.schedule.spec.suspend == false
undo:
  at: patch cronjobs
  restores: [vars.schedule.spec]
