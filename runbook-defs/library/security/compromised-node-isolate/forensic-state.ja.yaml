texts: ja
title: ノードとインスタンスの特定、隔離状況の確認
parameters.node: ノード名またはインスタンス ID
known.message: ${params.node} は ${target.name} の EC2 ノードではありません。
