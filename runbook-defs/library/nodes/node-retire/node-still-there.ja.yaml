texts: ja
title: ノードは存在し、撤去も始まっていません
parameters.node: ノードの名前またはインスタンス ID
assert-1.message: ${params.node} はすでに存在しないか、撤去中です。
