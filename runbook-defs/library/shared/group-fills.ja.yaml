texts: ja
title: グループが希望する台数になるまで待機
parameters.group: グループ名
parameters.most: 最低限必要な最大数
parameters.region: リージョン。空なら対象のリージョン
filled.title: ${params.group} の全インスタンスが稼働するまで確認
filled.status: 希望する容量 ${result.desired} に対し、稼働中のインスタンスは ${result.serving} 台
