texts: ja
title: CPU 上限が収まるノードがある
parameters.limit: コンテナ 1 つの新しい上限（500m など）
onNode.message: CPU 上限 ${params.limit} は、最大のノードの CPU（${steps.nodes.largest}）を超えています。レプリカを増やすか、より大きなノードを追加してください。
