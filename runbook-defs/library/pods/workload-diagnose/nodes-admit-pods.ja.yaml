texts: ja
title: ノードの cordon または taint の解除（設定者を問わない）
parameters.nodes: ノード名
parameters.taint: KEY:EFFECT。空なら cordon を解除
node.title: ${name} を確認
admit.gate: >-
  ${params.nodes.join(", ")} の ${params.taint == "" ? "cordon" : "taint " + params.taint + ""} を解除しますか？どの Pod も配置できるようになります。予約中やメンテナンス中でないことを確認してください。
change.title: ${one.item} への Pod の配置を許可
read.title: ノードを確認
admit.title: ノードへの Pod の配置を許可
