texts: ja
title: AWS での最近の変更
summary: CloudTrail の最新 200 件のイベントを読み取ります。呼び出しが表示されるまでには数分かかります。
parameters.resource: リソースの名前または ID（空ならすべて）
parameters.window: さかのぼる期間
parameters.region: リージョン。空なら対象のリージョン
trail.title: CloudTrail に記録された変更を確認
