texts: ja
title: ノードのインスタンスがまだ隔離されていない
parameters.node: ノード名またはインスタンス ID
open.message: ${steps.latest.id} はすでに隔離されています。
