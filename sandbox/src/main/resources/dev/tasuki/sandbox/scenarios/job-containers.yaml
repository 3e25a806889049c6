runbook: batch-rerun
story:
  en: On real nodes (this needs root), a migration Job without a CronJob failed while the database was closed. It is open again.
  ja: 本物のノード（root 権限が必要）で、CronJob のない移行 Job がデータベースの停止中に失敗しました。データベースは復旧済みです。
containers: true
watch:
  failed: /apis/batch/v1/namespaces/migration-$ROUND/jobs/migrate
  jobs: /apis/batch/v1/namespaces/migration-$ROUND/jobs
arrange:
  - apply: { apiVersion: v1, kind: ConfigMap, metadata: { namespace: migration-$ROUND, name: database }, data: { STATE: closed } }
  - apply:
      apiVersion: batch/v1
      kind: Job
      metadata: { namespace: migration-$ROUND, name: migrate }
      spec:
        backoffLimit: 0
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: migrate
                image: 127.0.0.1:5000/app:v1
                command: [sh, -c, "echo the database is $STATE; test $STATE = open"]
                envFrom: [{ configMapRef: { name: database } }]
  - await: vars.failed.status.conditions.exists(c, c.type == "Failed")
  - { patch: /api/v1/namespaces/migration-$ROUND/configmaps/database, with: { data: { STATE: open } } }
alert: { name: KubeJobFailed, labels: { namespace: migration-$ROUND, job_name: migrate } }
finding: [BackoffLimitExceeded, run migrate once more]
params: { within: 5m }
kill-at: create jobs
recovered:
  - size(vars.jobs.items) == 2 && vars.jobs.items.exists_one(j, j.status.?succeeded.orValue(0) == 1)
