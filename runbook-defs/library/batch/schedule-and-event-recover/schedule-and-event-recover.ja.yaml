texts: ja
title: 止まったルール・スケジュール・パイプ・ステートマシンの再開
summary: >-
  承認後に、EventBridge ルールや EventBridge Scheduler のスケジュールの有効化、パイプの開始、または失敗した Step Functions 実行の再実行（redrive）を行います。
  replayFrom を指定すると、2 名の承認後に取りこぼしたイベントを再送します。
  配信済みのものは取り消せません。
  ターゲットとその権限・DLQ・1 回限りのスケジュール・実行されなかった定時処理は手動で対応します。
symptoms.1: 定時ジョブが起動しなかった
symptoms.2: EventBridge ルールが無効になっている
symptoms.3: イベントや通知が届かない
symptoms.4: Step Functions の実行が失敗した
parameters.name: 名前。実行の場合は ARN
parameters.kind: 対象の種類
parameters.bus: ルールのイベントバス、またはスケジュールのグループ
parameters.replayFrom: この時刻以降のアーカイブ済みイベントをルールへ再送（最大 ${limits.maxReplayHours} 時間）
parameters.region: リージョン。空なら対象のリージョン
limits.maxReplayHours: イベントをさかのぼって再送できる時間の上限
assert-1.message: replayFrom はルール専用で、直近 ${limits.maxReplayHours} 時間以内の時刻を指定してください。
finish-1.message: >-
  ${params.name} は ${steps.source.status} です（${listed(steps.source.detail, "理由の記載なし")}）。
  ${{"rule": "ターゲットとその権限、DLQ を確認し、直ったら replayFrom を指定してください", "pipe": "ソース、フィルター、ログを確認してください", "execution": "redrive できません。
  必要なら同じ入力で新しく実行してください", "schedule": "時刻・ロール・DLQ を確認して、実行されなかった処理を実行してください"}[params.kind]}。
finding.fix: '${params.name} ${steps.source.stopped ? "を再開" : "のイベントを再送"}'
finding.cause: ${params.name} は ${steps.source.status} です（${listed(steps.source.detail, "理由の記載なし")}）。
finding.advice: '実行すると${steps.source.stopped ? "再開します" : "状態は変更しません"}${params.replayFrom.hasValue() ? "（イベントも再送します）" : ""}。停止させた人や原因と、それが解消しているかを確認してください。'
resume.title: 再開
resume.gate: >-
  ${params.name} を再開しますか？
  ${params.kind == "execution" ? "失敗したステップが当時の定義でもう一度実行されます" : "意図的に停止された可能性があります。
  再開するとすぐにターゲットへ配信されます"}。
finish-2.message: '${params.name} は${params.kind == "execution" ? "成功しました" : "稼働しています（ターゲットにイベントが届くかは未確認です）"}。 停止中に行われるはずだった処理を確認してください。 ルールの過去のイベントは replayFrom でのみ再送され、定時実行の分は再送されません。'
