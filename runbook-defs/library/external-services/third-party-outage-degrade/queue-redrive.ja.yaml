texts: ja
title: デッドレターの再送
summary: 承認後に再送します。失敗やメッセージの再流入があれば保留します。切り戻すと再送は止まりますが、送信済みの分は戻りません。
parameters.name: デッドレターキューの名前
parameters.url: 連携先のヘルスチェック URL
parameters.rate: 1 秒あたりの再送件数
parameters.steady: 正常な状態を保つべき時間
move.gate: >-
  ${params.name} の ${steps.dead.messages} 件を毎秒 ${params.rate} 件で再送しますか？
  連携先で処理済みのものがあり得ます。重複しても問題ない場合だけ承認してください。
moved.title: 再送の完了を確認
moved.give-up: >-
  再送が止まりました: ${result.results[0].status} ${result.results[0].failureReason}
empty.title: メッセージが戻ってこないことを確認
move.title: デッドレターを再送
cancel.title: デッドレターの再送を中止
moved.status: ${steps.dead.messages} 件中 ${sum([0] + result.results.map(t, t.approximateNumberOfMessagesMoved))} 件を移動済み
empty.status: 'デッドレター: ${result.attributes["ApproximateNumberOfMessages"]} 件'
