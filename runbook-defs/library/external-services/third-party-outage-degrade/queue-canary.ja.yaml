texts: ja
title: 承認後にデッドレターを少量だけ再送し、戻ってこないか確認
summary: SQS は件数を指定して移動できません。そのため毎秒 1 件ずつ移動し、10 秒後または切り戻し時に止めます。
parameters.name: デッドレターキューの名前
parameters.url: 連携先のヘルスチェック URL
parameters.steady: 戻ってこないことを確認する時間
sample.title: デッドレターの一部を再送
sample.gate: >-
  ${params.name} の ${steps.letters.messages} 件のうち約 10 件を、毎秒 1 件で試しに再送しますか？
  連携先で処理済みのものがあり得ます。残りは改めて承認を求めます。
trickle.title: 毎秒 1 件で再送
trickle.undo: 送信済みの分は戻りません。再送は必ず止めます。
halt.title: 試験的な再送を停止
halted.title: 試験的な再送の停止を確認
some.message: ${params.name} のメッセージは 1 件も移動しませんでした。SQS でタスクの失敗理由を確認してください。
stayAway.title: ${steps.halted.sent} 件が戻ってこないことを確認
halted.status: '移動は${result.over ? "停止済み" : "実行中"}。送信済み: ${result.sent} 件'
stayAway.status: デッドレターは ${result.attributes["ApproximateNumberOfMessages"]} 件（想定は ${steps.letters.messages - steps.halted.sent} 件以下）
