texts: ja
title: グループの最大数の引き上げ、またはサブネットの追加
parameters.group: グループ名
parameters.cluster: マネージドノードグループのクラスター
parameters.nodeGroup: EKS の管理下でなければ空
parameters.from: 現在の最大数
parameters.to: 新しい最大数
parameters.subnets: 現在のサブネット（カンマ区切り）
parameters.added: 追加するサブネット
parameters.region: リージョン。空なら対象のリージョン
own.title: Auto Scaling グループを変更
ownBack.title: 最大数とサブネットを元に戻す（超過分は終了されます）
managed.title: ノードグループを変更
managedBack.title: ノードグループの最大数を元に戻す
