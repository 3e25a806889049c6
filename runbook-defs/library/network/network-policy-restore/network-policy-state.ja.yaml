texts: ja
title: 元に戻すか削除する NetworkPolicy を特定
summary: 名前の指定がなければ、最近作成または編集されたもののうち最新のものを選びます。隔離用のポリシーは選びません。
parameters.namespace: Namespace
parameters.policy: ポリシー名。空なら最後に作成または編集されたもの
parameters.saved: あるべき spec（JSON）。存在すべきでない場合は空
parameters.recent: この時間内に作成または編集されたポリシーを原因の候補とする
