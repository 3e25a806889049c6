texts: ja
title: Auto Scaling グループの台数は変わっていません
parameters.group: グループの名前
parameters.size: 確認した時点の希望台数
assert-1.message: ${params.group} の台数が ${params.size} 台から変わりました。この実行を中止し、もう一度開始してください。
