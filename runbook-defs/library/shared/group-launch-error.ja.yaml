texts: ja
title: グループの直近の起動が失敗した理由
parameters.group: グループ名
parameters.region: リージョン。空なら対象のリージョン
launch.evidence: グループの直近の起動結果
