texts: ja
title: Kubecost・OpenCost のメトリクスによる Namespace のコストの確認
summary: CPU・メモリ・GPU の、現在のペースでの 1 日あたりの金額です（通貨は Kubecost の設定どおり）。ボリュームと通信は含みません。
parameters.namespace: 対象。空なら増加額の上位 5 件
parameters.before: コストが平常だった時点（どれだけ前か）
