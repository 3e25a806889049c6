texts: ja
title: Auto Scaling グループに属さないノードの撤去
summary: Karpenter と Auto Mode は、NodeClaim が削除されたノードをドレインして終了します。Fargate は Pod が退避されたノードを削除します。それ以外のマシンは、ドレインの後に手動で交換します。
parameters.node: ノードの名前
parameters.uid: ノードの UID
parameters.provisioner: node-survey が返すプロビジョナー
assert-1.message: ${params.node} の NodeClaim を一つに特定できません。Karpenter のログを確認してください。
claim.title: ノードの NodeClaim を確認
release.title: NodeClaim を削除
release.gate: NodeClaim ${steps.claim.own[0].name} を削除しますか？ Karpenter が ${params.node} をドレインし、インスタンスを終了します。
release.undo: インスタンスは戻せません。Pod に必要なノードは Karpenter が起動します。
empty.title: Fargate またはハイブリッドのノードから Pod を退避
empty.gate: ${params.node} をドレインしますか？ emptyDir のデータは失われます。
machine.title: マシンを手動で交換
machine.text: ${params.node} のマシンは Tasuki では交換できません。ドレインは完了し、cordon されたままです。
machine.checklist.0: マシンを停止または交換した。
machine.checklist.1: 古い Node オブジェクトを削除した。
gone.title: 古いノードがなくなるまで確認
placed.title: ノード待ちの新しい Pod がなくなるまで確認
gone.status: '${result.items.exists(n, n.uid == params.uid) ? "古いノードがまだクラスターにあります" : "古いノードはなくなりました"}'
placed.status: 'ノードを待っている新しい Pod: ${result.waiting} 個'
