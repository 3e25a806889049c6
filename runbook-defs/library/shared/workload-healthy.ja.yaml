texts: ja
title: ワークロードが正常になるまで待機
summary: 再起動や退避があると、正常を保つべき時間を数え直します。新しい Pod がクラッシュや退避を繰り返した時点で、またはその時間を 15 分過ぎても終わらなければ、実行を保留します。
parameters.namespace: Namespace
parameters.workload: ワークロードの種類と名前
parameters.steady: 正常な状態を保つべき時間
ready.title: ${params.workload} の全 Pod が Ready で、再起動しないことを確認
ready.status: ${result.seen.ja}
ready.give-up: "${params.workload} は復旧しません: ${result.seen.ja}"
