texts: ja
title: ボリュームと PVC の特定と使用率の確認
parameters.volume: NAMESPACE/PVC名、または EBS ボリュームか EFS の ID
bound.message: ${params.volume} は ${target.name} のバインド済みボリュームではありません。ノードのディスクには node-retire を使ってください。他のインスタンスでは、スナップショットの取得、ボリュームの変更、growpart と resize2fs または xfs_growfs の実行を行ってください。
