texts: ja
title: レコーダーの稼働と証跡の新しい配信を確認
parameters.trail: 証跡の名前または ARN。空なら対象外
parameters.digest: 1 時間ごとのダイジェストも待つ
parameters.recorder: レコーダー名。空なら対象外
parameters.since: この時刻より後の配信を確認
parameters.region: リージョン。空なら対象のリージョン
digestFile.give-up: 証跡が再び停止されました。先に実行者を封じ込めてください。
