texts: ja
title: ノードの高負荷の原因特定とワークロードの移動
summary: >-
  ノード上の Pod の使用量をリクエストと比べます（metrics-server が必要です）。
  リクエストを大幅に超えて使う Deployment があり、ほかのノードに空きがあれば、承認後にノードを cordon し、Deployment をローリング再起動してから uncordon します。
  これは応急処置で、リクエストの引き上げやリークの修正は別途必要です。
  ディスクの逼迫や Pod の外の負荷には node-retire を提案します。
symptoms.1: ノードの CPU 使用率が 100 %
symptoms.2: ノードのメモリがほとんど残っていない
symptoms.3: ノードのディスク使用量が増え続ける
symptoms.4: 特定のノードの Pod だけが遅い
parameters.node: ノードの名前、IP アドレス、または EC2 インスタンス ID
parameters.resource: アラートの対象（cpu、memory、disk、io）
parameters.high: 高負荷とみなす CPU またはメモリの使用率（%）
parameters.steady: 移動後に Deployment が正常を保つべき時間
load.title: Pod の使用量をリクエストと比較
finding.fix: ${vars.app} をほかのノードへ移動
finding.message: 実行すると ${vars.app} をほかのノードで再起動します。
before.evidence: 再起動前の負荷
move.title: ${vars.app} を ${steps.load.node} から移動
move.gate: ${steps.load.node} を cordon した状態で、${vars.app} のすべての Pod をローリング再起動しますか？${steps.load.finding.ja}
cordon.title: ノードへの新しい Pod の配置を止める
restart.title: Deployment を再起動
restart.undo: 再起動は取り消せません。
uncordon.title: ノードへの Pod の配置を再開
uncordon.undo: ノードは実行前の状態に戻っています。
after.title: ノードの負荷が ${params.high} % 未満になるまで確認
after.status: ${result.finding.ja}
done.message: ${vars.app} はほかのノードで動いています。${steps.after.finding.ja}別のノードで再発しないよう、リクエストを引き上げるかリークを修正してください。
