texts: ja
title: ワークロードが正常になるまで待機
summary: 正常を保つべき時間を 15 分過ぎても終わらなければ、実行を保留します。
parameters.namespace: Namespace
parameters.workload: ワークロードの種類と名前
parameters.steady: 正常な状態を保つべき時間
ready.title: ${params.workload} の全 Pod が Ready で、再起動しないことを確認
