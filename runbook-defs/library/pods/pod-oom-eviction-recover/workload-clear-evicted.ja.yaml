texts: ja
title: Evicted の Pod を削除して終了
summary: ノードの逼迫が続いている間は担当者に引き継ぎ、Pod は調査用に残します。
parameters.namespace: Namespace
parameters.workload: ワークロードの種類と名前
parameters.selector: Pod のセレクター
parameters.node: Eviction が起きたノード
parameters.steady: 正常な状態を保つべき時間
parameters.why: ノードが示した理由
pressed.message: >-
  ${params.node} は ${steps.node.pressure.join(", ")} が続いており、${params.workload} の Pod を退避させています:
  ${params.why} リクエストを超えて使っている Pod
  を確認し、ディスクの整理、ノードの追加、node-retire による交換を検討してください。
prune.gate: ${params.node} の逼迫は解消しました。Failed になって 10 分を過ぎた ${params.workload} の Pod を、Evicted 以外も含めてすべて削除しますか？
cleared.message: >-
  終了済みの Pod を ${steps.prune.count} 個削除しました。${params.workload} の Pod は正常です。${steps.harm.summary.ja}
prune.title: Failed の Pod を削除
