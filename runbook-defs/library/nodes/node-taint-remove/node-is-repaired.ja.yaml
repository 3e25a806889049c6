texts: ja
title: ノードが安定して Ready で、ボリュームがアタッチされていない
parameters.node: ノード名
parameters.steady: Ready であり続けているべき時間
ready.message: ${params.node} は Ready でないか、Ready になってからの時間が足りません。
detached.message: ${params.node} にはまだボリュームがアタッチされています。
