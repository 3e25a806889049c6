texts: ja
title: ノードのプロビジョナーと、動いている Pod を確認
parameters.node: ノードの名前
object.title: ${params.node} のラベルと状態を確認
plan.title: ドレインの影響を確認
