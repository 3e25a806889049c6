texts: ja
title: 承認後にマネージドノードグループへ上限内でノードを追加
parameters.nodegroup: ノードグループ名
parameters.percent: 増やす割合
room.message: ${params.nodegroup} は ${vars.has} 台（上限 ${steps.group.sizes.maxSize} 台）、問題は 「${listed(steps.group.issues, "なし")}」です。asg-scale-recover を使ってください。
grow.title: ${params.nodegroup} にノードを追加
grow.gate: ${params.nodegroup} を ${vars.has} 台から ${vars.wanted} 台に増やしますか？削除するまで料金がかかります。
grow.undo: グループの縮小は Disruption Budget を無視して Pod を終了させます。
