texts: ja
title: 復元対象のルールはまだ過去の状態と異なります
parameters.resource: セキュリティグループ・ネットワーク ACL・ルートテーブルの ID
parameters.goodAt: 正常だった時刻
parameters.only: この文字列を含むルールに限定
parameters.region: リージョン。空なら対象のリージョン
assert-1.message: ${params.resource} のルールは元に戻っています。
