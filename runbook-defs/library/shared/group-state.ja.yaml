texts: ja
title: Auto Scaling グループの台数と設定を取得
parameters.group: グループ名
parameters.region: リージョン。空なら対象のリージョン
assert-1.message: このリージョンに Auto Scaling グループ ${params.group} はありません。
