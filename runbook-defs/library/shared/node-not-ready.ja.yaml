texts: ja
title: ノードはまだ NotReady です
parameters.node: ノードの名前
assert-1.message: ${params.node} は Ready に戻りました。
