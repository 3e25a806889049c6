texts: ja
title: データベースを塞いでいるセッションの終了
summary: tasuki.yml の databases にある PostgreSQL または MySQL が対象です。どのワークロードが接続とロックを保持しているかを示します。承認後に、ほかを待たせているセッションを終了します。そのトランザクションはロールバックされます。接続がほぼ上限に達している場合は、最も多く保持するワークロードのアイドル接続を最大 50 個終了します。その間に別の処理に移ったセッションは終了しません。再発を防ぐには、そのワークロードを手動で停止または修正してください。スロークエリは手動で対応します。
symptoms.1: クエリがロック待ちになっている
symptoms.2: トランザクションが開いたままになっている
symptoms.3: コネクションプールが枯渇した
parameters.database: tasuki.yml での名前
parameters.namespace: 影響を計測する Namespace。空ならデータベースを使う最初のもの
parameters.steady: 原因が解消した状態を保つべき時間
db.title: 接続とロックの保持者を調べる
db.evidence: 終了前のセッション
declared.message: ${steps.db.summary.ja}
calm.message: ${steps.db.summary.ja}${steps.db.holders.ja}
manual.cause: ${steps.db.summary.ja}
manual.evidence.0: ${steps.db.holders.ja}
manual.advice: 終了できるセッションがありません。tasuki.yml に change-login がないか、ロックを保持しているセッションやアイドル状態のセッションを特定できません。
finding.fix: ${steps.db.clients[0]} のセッションを終了
finding.cause: ${steps.db.summary.ja}
finding.evidence.0: ${steps.db.holders.ja}
end.title: セッションを終了
end.gate: ${listed(take(steps.db.clients, 3), "なし")} のデータベースセッション ${size(steps.db.sessions)} 個を終了しますか？コミットされていない変更は失われます。
end.undo: 終了したセッションは再開できません。プログラムが再接続する必要があります。
freed.title: ロック待ちがなく、接続に空きがあることを確認
freed.status: ${result.summary.ja}
fixed.message: ${steps.freed.summary.ja}${steps.harm.summary.ja}再発する可能性があるため、${steps.db.clients[0]} を確認してください。
parameters.workload: 影響を受けているもの（Service/api など）。空なら Namespace 全体
