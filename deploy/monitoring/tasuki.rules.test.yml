# promtool test rules tasuki.rules.test.yml
rule_files: [tasuki.rules.yml]
evaluation_interval: 1m

tests:
  - name: an approval request that two starters export alerts once, by runbook and group, and not at once
    interval: 1m
    input_series:
      - series: 'tasuki_questions_oldest_seconds{instance="one", runbook="node-replace", group="@sre"}'
        values: "0+60x40"
      - series: 'tasuki_questions_oldest_seconds{instance="two", runbook="node-replace", group="@sre"}'
        values: "0+60x40"
    alert_rule_test:
      - { alertname: TasukiQuestionWaits, eval_time: 15m, exp_alerts: [] }
      - alertname: TasukiQuestionWaits
        eval_time: 20m
        exp_alerts:
          - exp_labels: { severity: warning, runbook: node-replace, group: "@sre" }
            exp_annotations:
              summary: "node-replace has waited 20m 0s for an answer of @sre"
              description: "A run asks before it changes anything, and nobody has answered. `tasuki runs --state waiting` lists it, `tasuki show RUN` shows the approval request and how to answer. When it expires, the run is held."
              summary_ja: "node-replace が @sre の回答を 20m 0s 待っています"
              description_ja: "実行は変更の前に承認を求めていますが、まだ誰も答えていません。`tasuki runs --state waiting` で一覧し、`tasuki show RUN` で承認依頼と回答方法を確かめてください。承認期限を過ぎると実行は保留中になります。"
              runbook_url: https://tasuki.example.com/runbooks/TasukiQuestionWaits

  - name: a starter that no longer sees anything neither raises nor hides what another one sees
    interval: 1m
    input_series:
      - series: 'tasuki_holds_oldest_seconds{instance="blind", runbook="node-replace", group="@sre"}'
        values: "NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN"
      - series: 'tasuki_holds_oldest_seconds{instance="sees", runbook="node-replace", group="@sre"}'
        values: "0+60x10 _x20"
    promql_expr_test:
      - expr: count(ALERTS{alertname="TasukiRunHeld", alertstate="firing"})
        eval_time: 8m
        exp_samples: [{ value: 1 }]
      - expr: count(ALERTS{alertname="TasukiRunHeld"})
        eval_time: 25m
        exp_samples: []

  - name: runs of which responders were not notified
    interval: 1m
    input_series:
      - series: 'tasuki_untold_runs_oldest_seconds{runbook="node-replace", group="@sre"}'
        values: "0+60x10"
      - series: 'tasuki_slack_updates_total{outcome="failed"}'
        values: "0+3x30"
      - series: 'tasuki_slack_updates_total{outcome="sent"}'
        values: "7x10 7+1x20"
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertname=~"TasukiPeopleNotTold|TasukiSlackFails", alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - { labels: '{alertname="TasukiPeopleNotTold"}', value: 1 }
          - { labels: '{alertname="TasukiSlackFails"}', value: 1 }
      - expr: count(ALERTS{alertname="TasukiSlackFails"})
        eval_time: 15m
        exp_samples: []

  - name: alerts that start nothing, by reason; unknown senders and joined alerts do not count
    interval: 1m
    input_series:
      - series: 'tasuki_alerts_total{integration="main", outcome="unauthenticated"}'
        values: "0x5 2x60"
      - series: 'tasuki_alerts_total{integration="unknown", outcome="unauthenticated"}'
        values: "0+9x60"
      - series: 'tasuki_alerts_total{integration="main", outcome="joined"}'
        values: "0+1x60"
      - series: 'tasuki_alerts_total{integration="main", outcome="held-back-loop"}'
        values: "0x5 1x60"
      - series: 'tasuki_alerts_total{integration="main", outcome="deferred"}'
        values: "0x5 1+1x60"
    promql_expr_test:
      - expr: count by (alertname, outcome) (ALERTS{alertstate="firing"} and on (alertname) label_replace(vector(1), "alertname", "TasukiAlertsRefused", "", "") or ALERTS{alertname=~"TasukiAlerts(HeldBack|Wait)", alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="TasukiAlertsRefused", outcome="unauthenticated"}', value: 1 }
          - { labels: '{alertname="TasukiAlertsHeldBack", outcome="held-back-loop"}', value: 1 }
          - { labels: '{alertname="TasukiAlertsWait"}', value: 1 }
      - expr: count(ALERTS{alertname="TasukiAlertsRefused"})
        eval_time: 30m
        exp_samples: []

  - name: a pool whose last worker is gone, by death or for want of Temporal
    interval: 1m
    input_series:
      - series: 'tasuki_worker_polling{instance="one", pool="default"}'
        values: "1x60"
      - series: 'tasuki_worker_polling{instance="two", pool="production"}'
        values: "1x10 _x50"
      - series: 'tasuki_worker_polling{instance="three", pool="development"}'
        values: "1x10 0x50"
    promql_expr_test:
      - expr: count(ALERTS{alertname="TasukiNoWorker"})
        eval_time: 10m
        exp_samples: []
      - expr: count by (pool) (ALERTS{alertname="TasukiNoWorker", alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - { labels: '{pool="production"}', value: 1 }
          - { labels: '{pool="development"}', value: 1 }

  - name: nothing is there at all
    interval: 1m
    input_series: []
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - { labels: '{alertname="TasukiNoWorker"}', value: 1 }
          - { labels: '{alertname="TasukiRunsNotSeen"}', value: 1 }

  - name: a starter that has lost Temporal, while another one sees
    interval: 1m
    input_series:
      - series: 'tasuki_overview_timestamp_seconds{instance="one"}'
        values: "0x60"
      - series: 'tasuki_overview_timestamp_seconds{instance="two"}'
        values: "0+60x20 1200x40"
    promql_expr_test:
      - expr: count(ALERTS{alertname="TasukiRunsNotSeen"})
        eval_time: 20m
        exp_samples: []
      - expr: count(ALERTS{alertname="TasukiRunsNotSeen", alertstate="firing"})
        eval_time: 35m
        exp_samples: [{ value: 1 }]

  - name: what a machine alerts on
    interval: 1m
    input_series:
      - series: 'tasuki_attempts_unknown_total{system="aws"}'
        values: "0x5 1x60"
      - series: 'tasuki_attempts_unknown_total{system="kubernetes"}'
        values: "0x60"
      - series: 'tasuki_runs_ended_total{outcome="failed"}'
        values: "0x5 1x60"
      - series: "tasuki_locks_oldest_seconds"
        values: "7000+60x60"
      - series: "tasuki_locks_waiting"
        values: "2x60"
      - series: "tasuki_bundle_refused"
        values: "1x60"
      - series: 'temporal_workflow_task_execution_failed_total{workflow_type="node-replace"}'
        values: "0x5 1+1x60"
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing", alertname!~"TasukiNoWorker|TasukiRunsNotSeen"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="TasukiOutcomeUnknown"}', value: 1 }
          - { labels: '{alertname="TasukiRunsFail"}', value: 1 }
          - { labels: '{alertname="TasukiLockHeldLong"}', value: 1 }
          - { labels: '{alertname="TasukiBundleRefused"}', value: 1 }
          - { labels: '{alertname="TasukiRunsCannotGoOn"}', value: 1 }

  - name: each part that fails raises its own alert and no other, until it is fixed
    interval: 1m
    input_series:
      - series: 'tasuki_health_problems{instance="w0", part="journal"}'
        values: "0 1x9 0x5"
      - series: 'tasuki_health_problems{instance="w1", part="journal.spool"}'
        values: "0 1x9 0x5"
      - series: 'tasuki_health_problems{instance="w2", part="evidence.folder"}'
        values: "0 1x9 0x5"
      - series: 'tasuki_health_problems{instance="w3", part="keys.history"}'
        values: "0 1x9 0x5"
      - series: 'tasuki_health_problems{instance="w4", part="clusters.prod-a.kubeconfig"}'
        values: "0 1x9 0x5"
      - series: 'tasuki_health_problems{instance="ws", part="slack.socket"}'
        values: "0 1x9 0x5"
      - series: 'tasuki_health_problems{instance="w5", part="clusters.prod-b"}'
        values: "0 1x9 0x5"
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{instance=~"w.", alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - { labels: '{alertname="TasukiJournalFails", instance="w0"}', value: 1 }
          - { labels: '{alertname="TasukiJournalSpoolFails", instance="w1"}', value: 1 }
          - { labels: '{alertname="TasukiEvidenceFolderFails", instance="w2"}', value: 1 }
          - { labels: '{alertname="TasukiHistoryKeyUnknown", instance="w3"}', value: 1 }
          - { labels: '{alertname="TasukiSlackSocketDown", instance="ws"}', value: 1 }
          - { labels: '{alertname="TasukiKubeconfigBroken", instance="w4"}', value: 1 }
          - { labels: '{alertname="TasukiHealthProblem", instance="w5"}', value: 1 }
      - expr: count(ALERTS{instance=~"w."})
        eval_time: 13m
        exp_samples: []

  - name: a schedule that fails or stays silent alerts once, and a healthy or slow one does not
    interval: 1m
    input_series:
      - series: 'tasuki_schedule_failures{instance="s0", schedule="failing"}'
        values: "1x20 0x5"
      - series: 'tasuki_schedule_failures{instance="s1", schedule="failing"}'
        values: "1x20 0x5"
      - series: 'tasuki_schedule_failures{instance="s0", schedule="healthy"}'
        values: "0x26"
      - series: 'tasuki_schedule_overdue_seconds{instance="s0", schedule="silent"}'
        values: "21660+60x20 0x5"
      - series: 'tasuki_schedule_overdue_seconds{instance="s0", schedule="slow"}'
        values: "3600+60x26"
    promql_expr_test:
      - expr: count by (schedule) (ALERTS{alertname="TasukiScheduleNotSucceeding", alertstate="firing"})
        eval_time: 18m
        exp_samples:
          - { labels: '{schedule="failing"}', value: 1 }
          - { labels: '{schedule="silent"}', value: 1 }
      - expr: count(ALERTS{alertname="TasukiScheduleNotSucceeding"})
        eval_time: 24m
        exp_samples: []
