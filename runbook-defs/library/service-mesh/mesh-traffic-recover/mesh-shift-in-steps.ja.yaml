texts: ja
title: トラフィックの段階的な切り替え
summary: 各段階の後、移行先の Pod が減らず、エラーが増えないことを確認します。切り戻すと最初の重みに戻ります。
parameters.namespace: Namespace
parameters.service: リクエストが失敗している Service
parameters.route: ルートの種類と名前
parameters.from: 移行元の宛先
parameters.to: 移行先の宛先
parameters.weights: 切り替え前の重み
parameters.percents: 各段階までに移す割合
parameters.pods: 移行先に必要な Ready な Pod の数
parameters.hold: 各段階の後に様子を見る時間
limits.errorRisePoints: 各段階の後に許容するエラー率の上昇（ポイント）
shift.title: ${params.from} から ${params.to} へ ${percent} % を移行
copes.title: 重みと ${params.to} の Pod 数が保たれることを確認
restore.title: 最初の重みを復元
parameters.errorRate: 失敗するリクエストの割合を返す PromQL
baseline.title: 切り替え前のエラー率を確認（Prometheus にある場合）
noWorse.title: エラー率の上昇が ${limits.errorRisePoints} ポイント以内であることを確認
compared.message: Prometheus が応答しなくなりました。
copes.status: ${listed(result.destinations.map(d, fill("{0} は重み {1}・Ready {2} 個", d.name, d.weight, d.ready)), "ルートがありません")}
noWorse.status: '${result.found ? string(double(int(result.value * 1000.0)) / 10.0) + " % のリクエストが失敗" : "Prometheus に値がありません"}'
