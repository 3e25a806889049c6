texts: ja
title: ボリュームと PVC の特定と使用率の確認
parameters.volume: NAMESPACE/PVC名、または EBS ボリュームか EFS の ID
bound.message: ${params.volume} は ${target.name} のバインド済みボリュームではありません。ノードや他のインスタンスのディスクは手作業で拡張してください。
