texts: ja
title: データベースのロックと接続を確認
summary: tasuki.yml に宣言されたデータベースを読み取ります。セッションが塞いでいる場合は、その検出内容で実行を終了し、db-sessions-end を提案します。読み取れない場合、実行は続行します。
parameters.database: データベース名。空ならすべて
parameters.namespace: データベースを使う Namespace。空ならすべて
sessions.title: 接続とロックの保持者を調べる
blocked.fix: ${vars.db.clients[0]} のセッションを終了
blocked.cause: ${vars.db.summary.ja}
blocked.evidence.0: ${vars.db.holders.ja}
reported.cause: ${vars.db.summary.ja}
reported.evidence.0: ${vars.db.holders.ja}
parameters.workload: 影響を受けているもの
