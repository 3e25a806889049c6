texts: ja
title: 証跡と AWS Config レコーダーの異常を確認
parameters.trail: 証跡の名前または ARN。空なら対象外
parameters.recorder: レコーダー名。* なら名前を問わない。空なら対象外
parameters.bucket: 証跡の正しい配信先。空なら問わない
parameters.baseline: 検証・全リージョン・管理イベントを必須とする
parameters.region: リージョン。空なら対象のリージョン
