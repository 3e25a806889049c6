texts: ja
title: Aurora グローバルデータベースのライターを別リージョンへ切り替え
summary: 承認後に切り替え、実行を終了します。切り替え元は停止している可能性があるため、切り替え先のリージョンを指定します。
parameters.database: グローバルクラスター
parameters.allowDataLoss: 旧プライマリとの同期を待たない
parameters.region: 切り替え先のリージョン
regions.evidence: 切り替え前のメンバー
assert-1.message: ${params.database} はすでに切り替え中です。
assert-2.message: ライターは ${listed(steps.regions.writer, "なし")} です。昇格させるセカンダリのリージョンを region に指定してください。
up.message: ${params.database} はまだ ${steps.regions.status} です。切り替えでは解決しないため、available になるまで待ってください。
finding.fix: ${steps.regions.failoverTarget} を昇格
finding.message: >-
  ライターは ${steps.regions.writer} です。
  実行すると ${steps.regions.failoverTarget}（遅延 ${listed(steps.behind.millis, "不明")}）を昇格します。
  アプリケーションから到達できるか、エンジンのバージョンが同じかを確認してください。
switchover.title: データを失わずに ${params.region} へ切り替え
switchover.gate: ${steps.regions.failoverTarget} をライターにしますか？同期（遅延 ${listed(steps.behind.millis, "不明")}）が終わるまで書き込みは止まります。
switchover.undo: 切り戻しは別の実行で行います。
force.title: 未反映の書き込みを破棄して ${params.region} へフェイルオーバー
force.gate: 未反映の書き込み（遅延 ${listed(steps.behind.millis, "不明")}）を失っても ${steps.regions.failoverTarget} をライターにしますか？
force.undo: 未反映の書き込みは失われます。
switched.evidence: 切り替え後のメンバー
finish-1.message: ${steps.regions.failoverTarget} がライターになりました。リージョンのエンドポイントを使うクライアントは接続先を変更してください。書き込みはテストしていません。
switched.status: 'データベースの状態: ${listed(result.states, "-")}。ライター: ${listed(result.writers, "なし")}'
