texts: ja
title: 承認後に Karpenter と Fargate の古いノードを入れ替え
summary: Karpenter はドリフトしたノードを自動で入れ替えるため、まずそれを待ちます。ドリフトしていないノードは AMI が固定されているため変更しません。Fargate の Pod は、起動時にコントロールプレーンと同じバージョンのノードを得ます。
parameters.version: 目標の Kubernetes バージョン
parameters.patience: Karpenter による自動の入れ替えを待つ時間
parameters.down: アップグレード前から停止していた Deployment の UID
outdated.title: Karpenter によるノードの入れ替えを待機
outdated.status: 'Karpenter の古いノード: ${size(result.drifted) + size(result.pinned)} 台'
karpenter.title: Karpenter が残したノードを入れ替え
karpenter.gate: 古い NodeClaim ${size(vars.nodes)} 件を 1 件ずつ削除しますか？ Karpenter が各ノードをドレインし、Pod に必要なノードを起動します。NodePool の中断予算は適用されず、新しいノードの先行起動も行われません。
release.title: ${node.node} の NodeClaim を削除
release.undo: 古いノードは戻せません。
gone.title: ノードの削除を確認
gone.status: '${result.there ? "Karpenter がノードをドレインしています" : "ノードは削除されました"}'
served.title: Pod が他のノードで稼働していることを確認
served.status: '半数を超える Pod を失った Deployment: ${listed(result.down, "なし")}'
placed.title: ノード待ちの新しい Pod がないことを確認
placed.status: 'ノード待ちの新しい Pod: ${result.waiting} 個'
fargate.title: Fargate の古いノード上のワークロードを再起動
fargate.gate: ${params.version} のノードに移すため、Fargate 上のワークロード ${size(vars.workloads)} 件を 1 件ずつ再起動しますか？
words:
  'Nodes of Karpenter whose EC2NodeClass needs a newer AMI: {0}.': 'EC2NodeClass の AMI の更新が必要な Karpenter のノード: {0} 台。'
  'On Fargate, restart these yourself: {0}.': 'Fargate 上で手動の再起動が必要なもの: {0}。'
