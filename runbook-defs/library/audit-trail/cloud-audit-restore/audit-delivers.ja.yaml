texts: ja
title: レコーダーの稼働と証跡の新しい配信を確認
parameters.trail: 証跡の名前または ARN。空なら対象外
parameters.digest: 1 時間ごとのダイジェストも待つ
parameters.recorder: レコーダー名。空なら対象外
parameters.since: この時刻より後の配信を確認
parameters.region: リージョン。空なら対象のリージョン
digestFile.give-up: 証跡が再び停止されました。先に実行者を封じ込めてください。
recording.status: 'レコーダーの最終ステータス: ${listed(result.configurationRecordersStatus.map(r, (r.lastStatus + " " + r.lastErrorMessage).trim()), "なし")}'
logFile.status: '証跡は${result.isLogging ? "記録中" : "停止中"}。新しいログファイル: ${result.latestDeliveryTime > params.since ? "あり" : "なし"}。配信エラー: ${listed(result.latestDeliveryError, "なし")}'
digestFile.status: '${result.latestDigestDeliveryTime > params.since ? "新しいダイジェストが配信されました" : "新しいダイジェストはまだありません（配信は 1 時間ごと）"}'
