texts: ja
title: レコードを一時的にスキップしているストリームを追跡する
summary: lambda-failure-recover が開始します。イベントソースマッピングの再試行回数が変わるか、マッピングがなくなると終了します。それまでは担当者にリマインドします。関数が 24 時間、呼び出されていてエラーがなければ、stream-retries-restore を開始して承認を依頼します（最初の 4 週間、週に 1 回まで）。
temporary: ${params.name} が 4 回失敗したストリームのレコードをスキップ中
parameters.name: 関数名（ストリームが呼ぶエイリアスを含む）
parameters.mapping: イベントソースマッピングの UUID
parameters.bisected: 以前から失敗したバッチを分割していたか
parameters.region: リージョン。空なら対象のリージョン
inForce.title: 再試行回数が戻されるのを待つ
inForce.status: まだ再試行 3 回で打ち切っています
ended.message: マッピング ${params.mapping} の再試行回数が変わったか、マッピングがなくなりました。
offers.title: 再試行を元に戻すことを提案
recovered.title: 関数が 24 時間、呼び出されていてエラーがない状態を待つ
recovered.status: 直近 24 時間に失敗したか、呼び出されていません
restore.title: 再試行を元に戻す承認を依頼
words:
  "{0} still skips records. To go back: aws lambda update-event-source-mapping --uuid {1} --maximum-retry-attempts -1 {2} --region {3}.":
    "{0} はまだレコードをスキップしています。戻すには: aws lambda update-event-source-mapping --uuid {1} --maximum-retry-attempts -1 {2} --region {3}。"
