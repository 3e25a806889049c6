texts: ja
title: Pod が侵害された場合の影響範囲
summary: ノードへのアクセス、Secret、ロール、隔離後も通信を許可するポリシーを確認します。
parameters.namespace: Namespace
parameters.pod: Pod の名前
parameters.account: Pod の ServiceAccount
parameters.escaped: ノードへの到達が検知されている
spec.title: ノードとの共有、Secret、ポリシーを確認
irsa.title: ServiceAccount の IAM ロールを確認
podIdentity.title: EKS Pod Identity のロールを確認
roles.title: Namespace 内のロールを確認
clusterRoles.title: クラスター全体のロールを確認
words:
  it shares the node's network: ノードのネットワークを共有
  it sees the node's processes: ノードのプロセスを参照可能
  it shares memory with the node: ノードとメモリを共有
  it mounts files of the node: ノードのファイルをマウント
  it is privileged: 特権コンテナ
  the intruder has reached the node: 侵入者がノードに到達済み
  "{0} still lets traffic through": "{0} が通信を許可"
  perhaps some that could not be read: 一部は参照できず不明
  none: なし
