texts: ja
title: インシデント対応の残件
summary: 実行が作成したサイレンスと cordon、隔離中の Pod、out-of-service のノード、停止中の Argo CD の自動同期、発生以降に作られた EKS のアクセスエントリ（作成者を問わない）を調べます。
parameters.runs: インシデントに属する実行の ID
parameters.since: 発生日時
parameters.actions: 実行が変更に使ったアクション
silences.title: 有効なままのサイレンス
nodes.title: cordon または out-of-service のままのノード
pods.title: 隔離されたままの Pod
syncs.title: 停止したままの Argo CD の自動同期
entries.title: クラスターへのアクセス権
entry.title: ${arn} のアクセス権の作成日時
access.title: 発生以降に追加されたアクセス権
