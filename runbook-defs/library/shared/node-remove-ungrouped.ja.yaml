texts: ja
title: Auto Scaling グループに属さないノードの撤去
summary: Karpenter と Auto Mode は、NodeClaim が削除されたノードをドレインして終了します。Fargate は Pod が退避されたノードを削除します。それ以外のマシンは、ドレインの後に手動で交換します。
parameters.node: ノードの名前
parameters.uid: ノードの UID
parameters.provisioner: node-survey が返すプロビジョナー
parameters.pool: Karpenter の NodePool（ある場合）
parameters.pods: ドレインで退避される Pod の数
parameters.steady: 新しいノードが Ready を保つべき時間
assert-1.message: ${params.node} の NodeClaim を一つに特定できません。Karpenter のログを確認してください。
claim.title: ノードの NodeClaim を確認
release.title: NodeClaim を削除
release.gate: >-
  NodeClaim ${steps.claim.own[0].name} を削除しますか？ Karpenter が ${params.node} をドレインし、インスタンスを終了します。影響を受ける稼働中の Pod の数: ${params.pods.hasValue() ? "最大 " + string(params.pods.orValue(0)) : "ノード上のすべて"}。
release.undo: インスタンスは戻せません。Pod に必要なノードは Karpenter が起動します。
empty.title: Fargate またはハイブリッドのノードから Pod を退避
empty.gate: ${params.node} をドレインしますか？ emptyDir のデータは失われます。
machine.title: マシンを手動で交換
machine.text: ${params.node} のマシンは Tasuki では交換できません。ドレインは完了し、cordon されたままです。
machine.checklist.0: マシンを停止または交換した。
machine.checklist.1: 古い Node オブジェクトを削除した。
gone.title: 古いノードがなくなり、新しいノードがあれば Ready を保つことを確認
placed.title: ノード待ちの新しい Pod がなくなるまで確認
gone.status: '${result.old ? "古いノードがまだクラスターにあります" : "古いノードはなくなりました"}。新しいノードは ${size(result.fresh)} 台中 ${size(result.fresh.filter(r, r))} 台が Ready'
placed.status: 'ノードを待っている新しい Pod: ${result.waiting} 個'
