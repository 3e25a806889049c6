texts: ja
title: 撤去するノードの cordon とドレイン
parameters.node: ノードの名前
close.title: ${params.node} への新しい Pod の配置を停止
evict.title: ${params.node} の Pod を退避
evict.undo: 退避した Pod は別のノードで動きます。
assert-1.message: '次の Pod が退避できませんでした: ${steps.evict.blocked.map(b, b.pod + " (" + b.reason + ")").join(", ")}'
