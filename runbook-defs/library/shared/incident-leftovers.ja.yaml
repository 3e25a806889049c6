texts: ja
title: インシデント対応の戻し忘れ
summary: 実行が作成したサイレンスと cordon、隔離中の Pod、発生以降に作られた EKS のアクセスエントリ（作成者を問わない）を調べます。
parameters.runs: インシデントに属する実行の ID
parameters.since: 発生日時
parameters.quarantined: いずれかの実行が Pod を隔離した
silences.title: 有効なままのサイレンス
nodes.title: cordon されたままのノード
pods.title: 隔離されたままの Pod
entries.title: クラスターへのアクセス権
entry.title: ${arn} のアクセス権の作成日時
