texts: ja
title: EBS の IOPS とスループットの引き上げ
summary: 承認後、先にスナップショットを取得します。インスタンス側が上限の場合や、IOPS を設定できないタイプでは実行しません。
parameters.id: EBS ボリュームの ID
parameters.percent: 現在の値に対する新しい値の割合（%）
notInstance.message: >-
  ${vars.was.attachments[0].instanceId} はインスタンス側の上限に達しています（${metric}）。Pod
  を大きいインスタンスに移してください。
possible.message: >-
  ${params.id}（${vars.was.volumeType}、${vars.was.iops}
  IOPS）はこの手順では高速化できません。タイプかサイズを変更してください。
finding.fix: ${params.id} の IOPS とスループットを引き上げ
finding.cause: '${params.id} は ${vars.was.iops} IOPS、${vars.was.throughput} MiB/s で、インスタンス側の上限超過は${steps.limits.orValue([]).exists(l, l.steps.exceeded.found.orValue(false)) ? "報告されていません" : "不明です"}。'
finding.advice: 実行するとスナップショットを取得し、${vars.iops} と ${vars.throughput} に上げます。バックアップなど、I/O の発生源を確認してください。
faster.gate: >-
  ${params.id} のスナップショットを取得し、${vars.was.iops} IOPS から ${vars.iops} IOPS、${vars.throughput} MiB/s に上げますか？
  以降の費用が増え、スナップショットは残ります。
modify.undo: EBS は数時間、次の変更を受け付けません。後で手作業で下げてください。
faster.title: スナップショットを取得してボリュームを高速化
modify.title: IOPS とスループットを引き上げ
notGp2.message: ${params.id} は gp2 で、IOPS はサイズで決まります。gp3 に変更してください。停止は不要です。
raised.status: 'ボリュームの性能: ${listed(result.volumes.map(v, string(v.iops) + " IOPS, " + string(v.throughput) + " MiB/s"), "-")}'
