# Prometheus rules for Tasuki. Load the file by rule_files, and scrape the management ports of all
# starters and workers (/metrics). Every starter exports the same gauges, so expressions take max.
# Write your own place of runbooks instead of https://tasuki.example.com.
# summary_ja and description_ja say the same in Japanese, for the templates of Alertmanager.
groups:
  - name: tasuki-people
    rules:
      - alert: TasukiQuestionWaits
        expr: max by (runbook, group) (tasuki_questions_oldest_seconds) > 15 * 60
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.runbook }} has waited {{ $value | humanizeDuration }} for an answer of {{ $labels.group }}"
          description: "A run asks before it changes anything, and nobody has answered. `tasuki runs --state waiting` lists it, `tasuki show RUN` shows the approval request and how to answer. When it expires, the run is held."
          summary_ja: "{{ $labels.runbook }} が {{ $labels.group }} の回答を {{ $value | humanizeDuration }} 待っています"
          description_ja: "実行は変更の前に承認を求めていますが、まだ誰も答えていません。`tasuki runs --state waiting` で一覧し、`tasuki show RUN` で承認依頼と回答方法を確かめてください。承認期限を過ぎると実行は保留中になります。"
          runbook_url: https://tasuki.example.com/runbooks/TasukiQuestionWaits
      - alert: TasukiRunHeld
        expr: max by (runbook, group) (tasuki_holds_oldest_seconds) > 5 * 60
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.runbook }} is held and has waited {{ $value | humanizeDuration }} for {{ $labels.group }}"
          description: "A step failed for good, or nobody knows whether its change happened. What the run changed before stays as it is until somebody says how to go on. `tasuki runs --state held` lists it, `tasuki show RUN` shows why and the ways on."
          summary_ja: "{{ $labels.runbook }} が保留中で、{{ $labels.group }} の指示を {{ $value | humanizeDuration }} 待っています"
          description_ja: "ステップが失敗したか、変更が行われたかどうかが分かりません。指示があるまで、それまでの変更はそのまま残ります。`tasuki runs --state held` で一覧し、`tasuki show RUN` で理由と進め方を確かめてください。"
          runbook_url: https://tasuki.example.com/runbooks/TasukiRunHeld
      - alert: TasukiScheduleNotSucceeding
        expr: |
          max by (schedule, runbook, target) (tasuki_schedule_failures) > 0
            or max by (schedule, runbook, target) (tasuki_schedule_overdue_seconds) > 6 * 3600
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The schedule {{ $labels.schedule }} has not succeeded"
          description: "A start failed, found a fault, is held or was skipped, or no run has succeeded within 6 hours of its time. `tasuki schedules` shows the last results. The alert ends when a later run succeeds, or when you pause the schedule."
          summary_ja: "スケジュール {{ $labels.schedule }} が成功していません"
          description_ja: "実行の失敗、異常の検出、保留、見送りのいずれかが起きたか、予定の時刻から 6 時間たっても成功していません。`tasuki schedules` で直近の結果を確認してください。その後の実行が成功するか、スケジュールを一時停止すると、このアラートは解消します。"
          runbook_url: https://tasuki.example.com/runbooks/TasukiScheduleNotSucceeding
      - alert: TasukiPeopleNotTold
        expr: max by (runbook, group) (tasuki_untold_runs_oldest_seconds) > 2 * 60
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.runbook }} waits for {{ $labels.group }}, and its message has not reached Slack for {{ $value | humanizeDuration }}"
          description: "Runs wait for responders who were not notified. Tell {{ $labels.group }}: `tasuki runs` lists what waits, and `tasuki approve` and `tasuki show` work without Slack. The notes in `tasuki show RUN` say what Slack answered. The message is sent again until it is there."
          summary_ja: "{{ $labels.runbook }} が {{ $labels.group }} を待っていますが、メッセージが {{ $value | humanizeDuration }} の間 Slack に届いていません"
          description_ja: "実行が対応者を待っていますが、通知が届いていません。{{ $labels.group }} に直接伝えてください。`tasuki runs` で一覧でき、`tasuki approve` と `tasuki show` は Slack がなくても使えます。Slack の応答は `tasuki show RUN` の注記にあります。メッセージは届くまで送り直されます。"
          runbook_url: https://tasuki.example.com/runbooks/TasukiPeopleNotTold
      - alert: TasukiSlackFails
        expr: |
          sum(increase(tasuki_slack_updates_total{outcome="failed"}[10m])) > 0
            and sum(increase(tasuki_slack_updates_total{outcome="sent"}[10m])) == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Nothing that Tasuki sends reaches Slack"
          description: "{{ $value | humanize }} attempts failed within 10 minutes, and none went through. Check Slack itself, the bot's token and scopes, and that the app is in the channel. Runs continue; approvers can use `tasuki approve`."
          summary_ja: "Tasuki のメッセージが Slack にまったく届いていません"
          description_ja: "10 分間に {{ $value | humanize }} 回失敗し、一度も成功していません。Slack の状態、ボットのトークンと権限、アプリがチャンネルに参加しているかを確かめてください。実行は続いており、`tasuki approve` で答えられます。"
          runbook_url: https://tasuki.example.com/runbooks/TasukiSlackFails

  - name: tasuki-alerts
    rules:
      - alert: TasukiAlertsRefused
        expr: |
          sum by (integration, outcome) (increase(tasuki_alerts_total{
            integration!="unknown",
            outcome=~"refused|unauthenticated|unreadable|left-out|not-allowed|parameter-invalid|target-unknown|trigger-failed"
          }[15m])) > 0
        labels: { severity: warning }
        annotations:
          summary: "Alerts of {{ $labels.integration }} start nothing: {{ $labels.outcome }}"
          description: "A runbook answers these alerts, or their sender showed no good token, and nothing was started. The starter's audit log names alert, runbook and reason. Fix the token, the labels, or `alerts` and `policy.may` in tasuki.yml."
          summary_ja: "{{ $labels.integration }} のアラートから何も開始されません: {{ $labels.outcome }}"
          description_ja: "対応するランブックがあるのに、またはトークンが正しくないために、何も開始されませんでした。アラート、ランブック、理由は starter の監査ログにあります。トークン、ラベル、tasuki.yml の `alerts` と `policy.may` を直してください。"
          runbook_url: https://tasuki.example.com/runbooks/TasukiAlertsRefused
      - alert: TasukiAlertsHeldBack
        expr: sum by (integration, outcome) (increase(tasuki_alerts_total{outcome=~"held-back-.+"}[15m])) > 0
        labels: { severity: warning }
        annotations:
          summary: "A breaker holds back alerts of {{ $labels.integration }}: {{ $labels.outcome }}"
          description: "A runbook was started too often on one target, or its own change seems to bring its alert back. `tasuki breakers` lists what is open, with the command that closes it; users can start the runbook at any time."
          summary_ja: "ブレーカーが {{ $labels.integration }} のアラートを止めています: {{ $labels.outcome }}"
          description_ja: "同じ対象でランブックが何度も開始されたか、その変更が同じアラートを招いているようです。`tasuki breakers` で一覧と閉じるコマンドを確かめてください。手動ではいつでも開始できます。"
          runbook_url: https://tasuki.example.com/runbooks/TasukiAlertsHeldBack
      - alert: TasukiAlertsWait
        expr: sum by (integration) (increase(tasuki_alerts_total{outcome="deferred"}[5m])) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Alerts of {{ $labels.integration }} cannot start anything now"
          description: "Temporal or its workers do not answer, so senders are told to come again. Nothing is lost while they do. See that Temporal and a worker run; the starter's log says which is missing."
          summary_ja: "{{ $labels.integration }} のアラートから今は何も開始できません"
          description_ja: "Temporal または worker が応答しないため、送信元に再送を求めています。再送される限り何も失われません。Temporal と worker が動いているかを確かめてください。足りないものは starter のログにあります。"
          runbook_url: https://tasuki.example.com/runbooks/TasukiAlertsWait

  - name: tasuki-machine
    rules:
      - alert: TasukiNoWorker
        expr: |
          (
            max by (pool) (max_over_time(tasuki_worker_polling[1d])) == 1
              unless on (pool) max by (pool) (tasuki_worker_polling) == 1
          )
          or absent(tasuki_worker_polling{pool="default"})
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "No worker takes work of the pool {{ $labels.pool }}"
          description: "Runs stand still where their next step belongs to this pool, and go on once a worker is there. A pool that was given up is told for a day. Start a worker; if one runs, its log and /health/ready say whether it reaches Temporal."
          summary_ja: "プール {{ $labels.pool }} の仕事を受け取る worker がありません"
          description_ja: "次のステップがこのプールに属する実行は止まっており、worker が戻れば続きます。廃止したプールは 1 日だけ通知されます。worker を起動してください。動いている場合は、ログと /health/ready で Temporal に届いているかを確かめてください。"
          runbook_url: https://tasuki.example.com/runbooks/TasukiNoWorker
      - alert: TasukiRunsNotSeen
        expr: |
          time() - max(tasuki_overview_timestamp_seconds) > 10 * 60
            or absent(tasuki_overview_timestamp_seconds)
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Nobody sees how runs stand: no starter has learnt it from Temporal for 10 minutes"
          description: "Alerts about approval requests and held runs are silent meanwhile. See that a starter runs and is scraped, and that Temporal answers; the starter's log says what Temporal refused."
          summary_ja: "実行の状態が分かりません。starter は 10 分間 Temporal から状態を得ていません"
          description_ja: "その間、承認依頼や保留のアラートは鳴りません。starter が動いて監視されているか、Temporal が応答するかを確かめてください。Temporal が拒んだ内容は starter のログにあります。"
          runbook_url: https://tasuki.example.com/runbooks/TasukiRunsNotSeen
      - alert: TasukiOutcomeUnknown
        expr: sum by (system) (increase(tasuki_attempts_unknown_total[15m])) > 0
        labels: { severity: warning }
        annotations:
          summary: "Answers to changes in {{ $labels.system }} were lost"
          description: "A worker died or a connection was cut while something was changed. Runs find out what happened, or ask; check whether workers are being killed, for example for lack of memory, or the connection to {{ $labels.system }} is bad."
          summary_ja: "{{ $labels.system }} への変更の応答が失われました"
          description_ja: "変更中に worker が落ちたか、接続が切れました。実行は何が起きたかを自ら確かめるか、人に尋ねます。worker がメモリ不足などで落とされていないか、{{ $labels.system }} への経路に問題がないかを確かめてください。"
          runbook_url: https://tasuki.example.com/runbooks/TasukiOutcomeUnknown
      - alert: TasukiRunsFail
        expr: sum(increase(tasuki_runs_ended_total{outcome="failed"}[30m])) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | humanize }} runs failed within 30 minutes"
          description: "`tasuki runs --state failed` lists them; `tasuki show RUN` says why, and what each has left changed."
          summary_ja: "30 分間に {{ $value | humanize }} 件の実行が失敗しました"
          description_ja: "`tasuki runs --state failed` で一覧し、`tasuki show RUN` で理由と残っている変更を確かめてください。"
          runbook_url: https://tasuki.example.com/runbooks/TasukiRunsFail
      - alert: TasukiLockHeldLong
        expr: max(tasuki_locks_oldest_seconds) > 2 * 60 * 60 and max(tasuki_locks_waiting) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "A lock has been held for {{ $value | humanizeDuration }} while runs wait for locks"
          description: "`tasuki locks` lists who has which lock and who waits. Answer what the holder waits for, or take the lock from it: `tasuki locks take KEY --reason TEXT`."
          summary_ja: "ロックが {{ $value | humanizeDuration }} 保持されており、ロックを待つ実行があります"
          description_ja: "`tasuki locks` で保持者と待ち行列を確かめてください。保持者が待っている承認依頼に回答するか、`tasuki locks take KEY --reason TEXT` でロックを取り上げてください。"
          runbook_url: https://tasuki.example.com/runbooks/TasukiLockHeldLong
      - alert: TasukiBundleRefused
        expr: max(tasuki_bundle_refused) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "A new bundle of runbooks is refused, and the old one stays in force"
          description: "The starter's log and /health/ready say why. Pack it again with `tasuki bundle`, or take the file away."
          summary_ja: "新しいランブックバンドルが拒否され、以前のものが有効なままです"
          description_ja: "理由は starter のログと /health/ready にあります。`tasuki bundle` で作り直すか、ファイルを取り除いてください。"
          runbook_url: https://tasuki.example.com/runbooks/TasukiBundleRefused
      - alert: TasukiRunsCannotGoOn
        expr: sum by (workflow_type) (increase(temporal_workflow_task_execution_failed_total[10m])) > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "Runs of {{ $labels.workflow_type }} cannot go on: their workflow tasks fail"
          description: "Nothing is lost and nothing is done. `tasuki show RUN` says why: most often a journal or an evidence folder that cannot be written, an unknown history key, or a worker of another release. They go on once that is fixed."
          summary_ja: "{{ $labels.workflow_type }} の実行が進めません。workflow task が失敗しています"
          description_ja: "何も失われず、何も行われていません。理由は `tasuki show RUN` で確認してください。多くは、書き込めないジャーナルや証跡フォルダー、不明な履歴鍵、別のリリースの worker です。直れば実行は続きます。"
          runbook_url: https://tasuki.example.com/runbooks/TasukiRunsCannotGoOn

  - name: tasuki-health
    rules:
      - alert: TasukiJournalFails
        expr: max by (instance) (tasuki_health_problems{part="journal"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The journal cannot be used on {{ $labels.instance }}"
          description: "Its store is full, read-only, unreachable, or not the one that the other processes use. /health/ready of that instance says which. Unless tasuki.yml says `go-on`, runs and approvals wait until it can be written; they continue by themselves. `tasuki pause` still works."
          summary_ja: "{{ $labels.instance }} でジャーナルを使えません"
          description_ja: "保存先が満杯、読み取り専用、接続不能、またはほかのプロセスと別のものです。どれに当たるかは、そのインスタンスの /health/ready で確認してください。tasuki.yml が `go-on` でない限り、実行と承認は書き込めるようになるまで待ち、その後自動で続きます。`tasuki pause` は使えます。"
          runbook_url: https://tasuki.example.com/runbooks/TasukiJournalFails
      - alert: TasukiJournalSpoolFails
        expr: max by (instance) (tasuki_health_problems{part="journal.spool"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The journal's spool cannot be used on {{ $labels.instance }}"
          description: "Entries that the journal does not take wait in memory only. Do not restart that process while the journal fails: they would be lost. /health/ready says why; free space in `journal.spool`, or mount it again."
          summary_ja: "{{ $labels.instance }} でジャーナルのスプールを使えません"
          description_ja: "ジャーナルに書けないエントリーはメモリー上にしかありません。失われるため、ジャーナルの障害中はそのプロセスを再起動しないでください。理由は /health/ready にあります。`journal.spool` の容量を空けるか、マウントし直してください。"
          runbook_url: https://tasuki.example.com/runbooks/TasukiJournalSpoolFails
      - alert: TasukiEvidenceFolderFails
        expr: max by (instance) (tasuki_health_problems{part="evidence.folder"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The evidence folder cannot be used on {{ $labels.instance }}"
          description: "It is full, read-only, gone, or not the one that the other processes use. /health/ready of that instance says which. Steps with evidence are held, and runs with large values wait. Fix the volume, then use `tasuki retry` on the held steps. Delete nothing in the folder."
          summary_ja: "{{ $labels.instance }} で証跡フォルダーを使えません"
          description_ja: "満杯、読み取り専用、消失、またはほかのプロセスと別のものです。どれに当たるかは、そのインスタンスの /health/ready で確認してください。証跡を残すステップは保留になり、大きな値を持つ実行は待機します。ボリュームを復旧してから、保留中のステップを `tasuki retry` で再試行してください。フォルダー内のファイルは削除しないでください。"
          runbook_url: https://tasuki.example.com/runbooks/TasukiEvidenceFolderFails
      - alert: TasukiHistoryKeyUnknown
        expr: max by (instance) (tasuki_health_problems{part="keys.history"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} lacks a history key"
          description: "Runs whose history needs that key cannot be read or go on there. /health/ready of that instance names the key. Give all starters and workers the same `keys.history` in tasuki.yml, and restart them."
          summary_ja: "{{ $labels.instance }} に履歴鍵がありません"
          description_ja: "その鍵が必要な実行は、そのインスタンスでは読むことも進めることもできません。鍵の名前は /health/ready にあります。すべての starter と worker の tasuki.yml に同じ `keys.history` を設定して、再起動してください。"
          runbook_url: https://tasuki.example.com/runbooks/TasukiHistoryKeyUnknown
      - alert: TasukiSlackSocketDown
        expr: max by (instance) (tasuki_health_problems{part="slack.socket"}) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Socket Mode is not connected on {{ $labels.instance }}"
          description: "No click and no command from Slack reaches this starter. /health/ready of that instance says why; often a proxy or firewall refuses the WebSocket. It reconnects by itself. Meanwhile, answer approval requests with `tasuki approve`."
          summary_ja: "{{ $labels.instance }} で Socket Mode が接続されていません"
          description_ja: "Slack のクリックもコマンドもこの starter に届きません。理由は、そのインスタンスの /health/ready にあります。多くの場合、プロキシかファイアウォールが WebSocket を拒否しています。再接続は自動で行われます。それまでは `tasuki approve` で承認依頼に回答してください。"
          runbook_url: https://tasuki.example.com/runbooks/TasukiSlackSocketDown
      - alert: TasukiKubeconfigBroken
        expr: max by (instance, part) (tasuki_health_problems{part=~"clusters[.].+[.]kubeconfig"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "A kubeconfig cannot be used on {{ $labels.instance }}: {{ $labels.part }}"
          description: "The file is missing, cannot be parsed, lacks the context or has an unusable certificate. /health/ready of that worker says which. Steps on this cluster fail until the file is corrected; the worker needs no restart."
          summary_ja: "{{ $labels.instance }} で kubeconfig を使えません: {{ $labels.part }}"
          description_ja: "ファイルがない、解析できない、コンテキストがない、または証明書を使えません。どれに当たるかは、その worker の /health/ready で確認してください。ファイルを修正するまで、このクラスターのステップは失敗します。worker の再起動は不要です。"
          runbook_url: https://tasuki.example.com/runbooks/TasukiKubeconfigBroken
      - alert: TasukiHealthProblem
        expr: max by (instance, part) (tasuki_health_problems{part=~"other|clusters[.].+", part!~".+[.]kubeconfig"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} reports a problem: {{ $labels.part }}"
          description: "For example, a cluster does not answer or refuses the credentials. /health/ready of that instance names the cause and what to do."
          summary_ja: "{{ $labels.instance }} が問題を報告しています: {{ $labels.part }}"
          description_ja: "たとえば、クラスターが応答しないか、認証情報を拒否しています。原因と対処は、そのインスタンスの /health/ready にあります。"
          runbook_url: https://tasuki.example.com/runbooks/TasukiHealthProblem
