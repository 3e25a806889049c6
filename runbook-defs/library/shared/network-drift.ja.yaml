texts: ja
title: セキュリティグループ・ネットワーク ACL・ルートテーブルを過去の状態と比較
summary: 過去の状態は AWS Config から取得します。各ルールを 1 行の文字列にし、表示と復元に使います。
parameters.resource: リソースの ID
parameters.goodAt: 正常だった時刻
parameters.only: この文字列を含むルールに限定
parameters.region: リージョン。空なら対象のリージョン
