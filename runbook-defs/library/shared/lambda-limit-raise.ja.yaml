texts: ja
title: 承認後に関数の上限値を 1 つ引き上げ
parameters.name: 関数名
parameters.limit: 引き上げる上限値
parameters.from: 現在の値。取り消すとこの値に戻る
parameters.to: 新しい値
parameters.region: リージョン。空なら対象のリージョン
enlarge.title: メモリを倍増
enlarge.gate: ${params.name} のメモリを ${params.from} MB から ${params.to} MB にしますか？実行時間あたりの料金は最大 2 倍になります。
shrink.title: メモリを元に戻す
prolong.title: タイムアウトを倍増
prolong.gate: ${params.name} のタイムアウトを ${params.from} 秒から ${params.to} 秒にしますか？呼び出し元とキューも同じ時間待てる必要があります。
shorten.title: タイムアウトを元に戻す
widen.title: 予約済み同時実行数を倍増
widen.gate: ${params.name} の同時実行数を ${params.to} にしますか？呼び出し先の負荷は最大 2 倍になります。
narrow.title: 予約済み同時実行数を元に戻す
