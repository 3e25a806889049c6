texts: ja
title: グループはまだ台数不足、最大数到達、または起動中断の状態です
parameters.group: グループ名
parameters.region: リージョン。空なら対象のリージョン
assert-1.message: ${params.group} はすでに必要な台数があり、増やす余地もあります。
