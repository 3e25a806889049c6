texts: ja
title: メトリクスが下がるまで待機
summary: 最初に Prometheus から値を得られなければ待ちません。一度得られた後は、値の欠落を正常とは見なしません。
parameters.query: 値を 1 つ返す PromQL
parameters.below: しきい値
parameters.steady: しきい値未満を保つべき時間
low.title: メトリクスが ${params.below} 未満を保つことを確認
measured.message: Prometheus が応答しなくなりました。
low.status: '${result.found ? "現在の値: " + string(result.value) : "Prometheus に値がありません"}'
