texts: ja
title: グループの台数はまだ不足しています
parameters.group: グループ名。空なら常に成立
parameters.region: リージョン。空なら対象のリージョン
assert-1.message: ${params.group} はすでに必要な台数を確保しました。
