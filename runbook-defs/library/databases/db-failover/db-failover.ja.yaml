texts: ja
title: データベースのフェイルオーバー
summary: >-
  RDS・Aurora・DocumentDB・Neptune が対象です。
  ライターと最適なレプリカを調べ、承認後に 1 回だけフェイルオーバーします。
  接続は通常 1〜2 分切れます。
  フェイルバックはしません。
  グローバルデータベースは別リージョンへ切り替え、書き込みを失うのは allowDataLoss を指定した場合だけです。
  ElastiCache ではクラスターモードが無効な場合にレプリカを昇格します。未複製の書き込みは失われ、その間は自動フェイルオーバーが無効になります。
  MemoryDB は自動でフェイルオーバーするため完了を待ち、訓練の場合だけ手動で開始します。
symptoms.1: データベースが応答しない
symptoms.2: ライターがハングしている
symptoms.3: DB 接続がタイムアウトする
parameters.database: AWS での識別子
parameters.kind: 識別子の種類
parameters.region: 空なら対象のリージョン。global では切り替え先
parameters.failoverTarget: 昇格するリーダー。空なら最適なもの。RDS for MySQL では RDS が選択
parameters.maxLagMillis: リーダーに許容する遅延（ミリ秒）。グローバルデータベースには適用されない
parameters.despite: フェイルオーバーを止めずに許容する状態（unknown-lag、no-backup、pending-change）。承認者に表示
parameters.allowDataLoss: データ損失を許容（global でプライマリのリージョンが停止している場合）
parameters.alarm: 障害を示す CloudWatch アラーム
parameters.steady: 最後に available を保つべき時間（cluster と instance のみ）
parameters.probeSchema: 書き込みを試すデータベース（cluster と instance のみ）。空なら試さない
parameters.probeHost: アプリケーションの接続先（プロキシ経由の場合）
parameters.probeLogin: 書き込み確認用のユーザーとパスワード
global.title: 承認後にグローバルデータベースを別リージョンへ切り替えて終了
despiteKnown.message: despite が「${params.despite.join(", ")}」です。unknown-lag、no-backup、pending-change から指定してください。
events.evidence: 直近 2 時間の RDS イベント
finish-1.message: ${steps.db.name} はすでに ${steps.db.status} です。5 分後に再確認してください。
up.message: ${steps.db.name} またはそのライターはまだ ${vars.notUpYet[0]} です。フェイルオーバーでは解決しないため、available になるまで待ってください。
assert-1.message: ${steps.db.name} は ${steps.db.status} です。レプリカでも同じ問題が起きるため、原因を解消してください。
assert-2.message: ${params.database} は ${steps.db.name} のリーダーです。フェイルオーバーではなく、再起動か交換を行ってください。
assert-3.message: >-
  ${steps.db.name} には利用可能なレプリカがないか、指定されたレプリカを利用できません。
  レプリカを追加するか、${int(steps.db.restorable) > 0 ? "バックアップから復元してください。復元できる最新の時刻: " + string(steps.db.restorable) : "スナップショットから復元してください"}。
finding.fix: ${steps.db.name} を ${vars.failoverTarget} へフェイルオーバー
finding.message: >-
  ${steps.db.name}（${steps.db.engine}）は ${steps.db.status} で、ライターは ${steps.db.writer} です。
  実行すると ${vars.failoverTarget}（${steps.db.lagInWords.ja}）へフェイルオーバーします。
  直近のイベント: ${listed(steps.events.last.orValue("参照できません"), "2 時間以内になし")}。
  AWS の障害情報: ${listed(steps.around.awsIssues, "確認できたものはなし")}。
  負荷は新しいライターに移るため、先にスロークエリと長時間トランザクションを確認してください。${
  vars.rdsChooses ? "RDS for MySQL では RDS が昇格先を選ぶため、別のリーダーになることがあります。" : ""}
failover.title: ${steps.db.name} をフェイルオーバー
failover.gate: >-
  ${steps.db.name} を ${steps.db.writer} から ${vars.failoverTarget}（${steps.db.lagInWords.ja}）へフェイルオーバーしますか？
  すべての接続が切れ、実行中のトランザクションはロールバックされます。
  許容するリスク: ${listed(params.despite, "なし")}。${
  steps.db.isCluster ? "" : "インスタンスを再起動するため、再起動待ちのパラメータも適用されます。"}${
  vars.rdsChooses ? "RDS for MySQL では RDS が昇格先を選ぶため、遅延を確認していない別のリーダーになることがあります。" : ""}
promote.title: クラスター ${steps.db.name} をフェイルオーバー
promote.undo: フェイルバックも停止を伴うため、別の実行で行います。
promoted.title: 別のメンバーがライター、${steps.db.writer} がリーダーになるまで確認
promoted.status: 'クラスターの状態: ${result.status}。ライター: ${listed(result.writers, "なし")}'
reboot.title: ${steps.db.name} をフェイルオーバー付きで再起動
reboot.undo: フェイルバックも停止を伴うため、別の実行で行います。
moved.title: ${steps.db.name} が ${steps.db.writer} 以外で available になるまで確認
moved.status: 'インスタンスの状態: ${result.status}（${result.zone}）'
calm.title: アラームが OK に戻るまで確認
finish-2.message: '${steps.db.name} のフェイルオーバーが完了しました。${steps.db.writer} に書き込み続けるクライアントは再起動してください。${params.probeSchema == "" ? "書き込みはテストしていません。" : ""}'
findingRisky.message: >-
  ${steps.db.name} は ${steps.db.status} です。このままでは ${vars.failoverTarget}（${steps.db.lagInWords.ja}、許容値 ${params.maxLagMillis} ms）へフェイルオーバーしません。${
  "no-backup" in vars.risks ? "最新のバックアップが古すぎるか、バックアップがありません。" : ""}${"pending-change" in vars.risks ? "保留中の変更があります。" : ""}先にこれらを確認してください。${
  size(vars.risks) > 0 ? "許容する場合は despite=" + vars.risks.join(",") + " を付けて開始してください。" : ""}
calm.status: 'アラームの状態: ${listed(result.states, "見つかりません")}'
