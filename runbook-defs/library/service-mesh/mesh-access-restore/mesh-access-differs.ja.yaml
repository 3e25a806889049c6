texts: ja
title: ポリシーまたは Gateway はまだあるべき状態ではありません
parameters.namespace: Namespace
parameters.object: 種類と名前。空なら常に成立
parameters.saved: 正しい spec の JSON。空なら常に成立
still.message: ${params.object} はすでに saved の spec と同じです。
