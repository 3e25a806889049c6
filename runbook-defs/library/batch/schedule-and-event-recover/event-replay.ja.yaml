texts: ja
title: 承認後にアーカイブ済みイベントを 1 つのルールへ再送
parameters.rule: ルールの ARN
parameters.bus: イベントバス名
parameters.from: 再送の開始時刻
parameters.to: 再送の終了時刻
parameters.region: リージョン。空なら対象のリージョン
finish-1.message: ルールは稼働していますが、バスのアーカイブが 1 つに定まりません（${listed(steps.archives.names, "なし")}）。手動で再送してください。
send.title: ${params.from} 以降のイベントを再送
send.gate: >-
  ${params.rule} に ${params.from} から ${params.to} までのイベントを再送しますか？
  順序は保証されず、重複もあります。
  ターゲットが耐えられる場合のみ承認してください。
  直近 10 分のイベントはアーカイブにないことがあります。
send.undo: 配信済みのイベントは取り消せません。
sent.title: 再送の完了を確認
assert-1.message: 再送は ${steps.sent.status} になりました（${steps.sent.reason}）。届いたイベントを確認してください。
sent.status: 'リプレイの状態: ${result.status}'
