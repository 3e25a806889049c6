texts: ja
title: アカウント内のインシデント対応の残件
summary: 発生以降に始まったゾーンシフト（開始した人を問わない）と、実行が隔離・停止したインスタンス、無効にしたキューのコンシューマーを調べます。
parameters.runs: インシデントに属する実行の ID
parameters.since: 発生日時
shifts.title: 有効なままのゾーンシフト
isolated.title: 隔離されたままのインスタンス
stopped.title: 停止したままのインスタンス
consumers.title: 無効のままのキューのコンシューマー
