texts: ja
title: 承認後に Secrets Manager のシークレットを更新
summary: 診断時は実行を終了します。
parameters.secret: 名前または ARN
parameters.region: リージョン。空なら対象のリージョン
before.evidence: ローテーション前のシークレット（値を除く）
calls.evidence: ${id} に対する直近 200 件の呼び出し
assert-1.message: ${params.secret} のローテーションが途中で止まっています。関数のログを確認し、完了させるか取り消してください。
finding.fix: ${params.secret} の値を更新
finding.message: >-
  ${params.secret} の最終更新は ${steps.before.changed} です。
  直近の読み取り元: ${listed(vars.shown, vars.whole ? "なし" : "不明（CloudTrail を最後まで読み取れません）")}${
  !vars.whole && size(vars.shown) > 0 ? "（ほかにもある可能性があります）" : ""}。
  実行すると${steps.before.rotates ? "ローテーションします" : "ローテーション未設定のため担当者に更新を依頼します"}。
  見覚えのない読み取り元と、再起動が必要な利用側を確認してください。
rotate.title: ${params.secret} をローテーション
rotate.gate: ${params.secret} を今すぐローテーションしますか？古い値をキャッシュしている利用側は、再取得か再起動まで失敗します。
rotate.undo: 漏えいした値には戻しません。
byHand.text: ${params.secret} はローテーションが未設定です。発行元で新しい値を取得して保存してください。値はここに書かないでください。
byHand.checklist.0: 新しい値を Secrets Manager に保存した
after.title: 新しいバージョンが有効になるまで確認
after.status: '${size(result.current) > 0 && result.current != steps.before.current ? "新しいバージョンが有効になりました" : "新しいバージョンはまだ有効になっていません"}'
