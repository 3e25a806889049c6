texts: ja
title: 失敗した Job の再実行
summary: >-
  失敗または停止している Job のログを保存します。承認後に CronJob を一時停止し、CronJob の現在のテンプレートから新しい Job を 1 つ起動して完了を待ち、CronJob を再開します。実行中の Job は、deleteRunning を指定した場合に限り先に削除します。再実行は Job ごとに 1 回までです。Job が書き込んだものは取り消せず、日付を時計から得るプログラムは当日分を処理します。CronJob のない失敗した Job は、コピーを起動します。そのうちハングしているもの、ほかのコントローラーが管理するもの、および結果の確認は手動で対応します。AWS Batch には aws-batch-rerun を使います。
symptoms.1: 夜間バッチが失敗した
symptoms.2: Job が終わらない
symptoms.3: Job がリトライ上限に達した
symptoms.4: CronJob が完了していない
temporary: ${params.namespace}/${params.job} の CronJob の一時停止
parameters.namespace: Namespace
parameters.job: 失敗または停止している Job
parameters.deleteRunning: 実行中ならハングとみなし、Job と Pod を削除する
parameters.within: 新しい Job にかけてよい時間
well.message: ${params.job} は成功済みか、${steps.it.rerun} として再実行済みです。
log.evidence: Job のログ
ended.message: ${params.job} はまだ実行中で、遅いだけかもしれません。ハングしている場合は deleteRunning=true を指定して再実行してください。
again.gate: '${params.job} ${steps.it.job.failure == "" ? "（実行中）を削除し、" : "の"}代わりに ${listed(vars.cronJob, "コピー")} をもう一度起動しますか？最初から実行され、書き込んだものは残ります。失敗していない後続の Job: ${listed(steps.it.later, "なし")}。${steps.why.causes.exists(c, c.fix.action != "rerun" && c.kind != "job-running") ? "再び失敗するおそれがあります。" + steps.why.finding.ja : ""}'
suspend.title: 同時実行を防ぐため CronJob を一時停止
suspend.undo: 最後に必ず再開します。
stop.title: 止まっている Job と Pod を削除
stop.undo: 新しい Job が代わりになります。
stopped.message: ${params.job} の Pod が残っています。なくなってから再試行してください。
start.title: 新しい Job を起動
start.undo: 途中で止めるほうが害が大きい場合があるため、Job は続行します。止める必要があれば削除してください。
succeeded.status: '${steps.it.rerun} は${"Complete" in result.conditions ? "成功しました" : "Failed" in result.conditions ? "失敗しました" : "Suspended" in result.conditions ? "一時停止中です" : "まだ終了していません"}'
succeeded.title: 新しい Job の成功を確認
resume.title: CronJob を再開
failedAgain.message: ${steps.it.rerun} も失敗しました。ログを読んで原因を解消してください。
mended.message: ${steps.it.rerun} は成功しました。結果を確認してください。失敗した Job を削除するまで KubeJobFailed は発報し続けます。
why.title: 原因を診断
ofCronJob.message: ${params.job} には CronJob がなく、実行中か、再実行された Job か、ほかの所有者があります。作成元から作り直してください。${steps.why.finding.ja}
finding.message: '開始は ${steps.it.job.created} です。後続の Job が処理済みでないか確認してください: ${listed(steps.it.later, "なし")}。'
copy.undo: 途中で止めるほうが害が大きい場合があるため、Job は続行します。止める必要があれば削除してください。
copy.title: Job のコピーを起動
finding.fix: ${steps.why.offer.title.ja}
