texts: ja
title: 保留中の実行の練習
cordon.title: ノードを cordon
cable.title: ケーブルを交換
parameters.node: ノードの名前
