texts: ja
title: 削除・改ざんされた CloudTrail ログの復元
summary: >-
  証跡バケット（対象のアカウントとリージョンにあること）の 1 リージョン・1 日分を調べます。
  ダイジェストの連鎖・署名・各ログを検証して欠落や改ざんを示し、ライフサイクルルールを制限値 retentionDays と比較します。
  2 名の承認後に、削除または上書きされたファイルの以前のバージョンを復元し、もう一度検証します。
  改ざんされたバージョンは証跡として残ります。
  検証できない場合は、担当者が AWS CLI で検証して結果を記録します。
  完全に削除されたバージョン・オブジェクトロック・保持期間の変更は手動で対応します。
symptoms.1: 監査ログが削除・改ざんされた
symptoms.2: CloudTrail のダイジェスト検証に失敗する
symptoms.3: 監査でログファイルの欠落が見つかった
parameters.bucket: 証跡のバケット名
parameters.folder: 対象日のフォルダー（例 AWSLogs/111122223333/CloudTrail/eu-west-1/2026/01/04/）
assert-1.message: >-
  ${vars.checked.ja}${params.bucket} はバージョニングが無効のため、復元できません。
  レプリカを確認し、CloudTrail のイベント履歴（90 日分）を保全してください。
  CloudTrail Lake は新規利用できません。
finish-1.message: >-
  ログ ${steps.logs.files} 件とダイジェスト ${steps.signed.files} 件（1 日分は 24 件）に、削除や上書きの跡はありません。
  ID 指定で削除されたバージョンは痕跡が残りません。${vars.checked.ja}レプリカを確認し、未検証の部分には aws cloudtrail validate-logs を実行してください。
finding.fix: 削除・改ざんされたログを復元
finding.cause: ログ ${steps.logs.files} 件中 ${steps.logs.damaged} 件、ダイジェスト ${steps.signed.files} 件中 ${steps.signed.damaged} 件が削除または上書きされています。最初は ${min(vars.times)} です。
finding.evidence.0: '旧バージョンの保持期間は ${steps.kept.expiry > 0 ? string(steps.kept.expiry) + " 日" : "無期限"}です。'
finding.advice: '実行するとその直前の内容に戻します。先に実行者を特定し、compromised-identity-contain で止めてください。${vars.gone == 0 ? "" : "うち " + string(vars.gone) + " 件はバージョンが残っていないため、レプリカを確認してください。"}'
unrecoverable.message: >-
  ログ ${steps.logs.files} 件中 ${steps.logs.damaged} 件、ダイジェスト ${steps.signed.files} 件中 ${steps.signed.damaged} 件が削除されています。
  最初は ${min(vars.times)} です。削除マーカーしか残っていないため、このバケットからは復元できません。
  レプリカとバックアップ、および実行者を確認してください。
each.title: ログとダイジェストを復元
each.gate: >-
  s3://${params.bucket}/${params.folder} とそのダイジェストの ${vars.damaged - vars.gone} 件を ${vars.good} 時点に戻しますか？
  バージョンは削除しません。
  その時刻より後に配信されたファイルは、改ざんされていても変更しません。
restore.title: ${folder} を復元
restore.evidence: 復元の結果
assert-2.message: ${steps.restore.failed} 件を復元できませんでした。アーカイブ済みなら取り出してから再試行してください。
validated.text: ${params.folder} の日について aws cloudtrail validate-logs を実行し、監査用に出力を保存してください。
validated.fields.valid: すべてのダイジェストとログが有効
validated.fields.proof: 出力を保存したチケットか URL
finish-2.message: まだ無効なファイルがあります（${steps.validated.proof}）。レプリカから取得するか、欠落について監査責任者の承認を得てください。
finish-3.message: >-
  ${steps.validated.by} が検証を完了しました（${steps.validated.proof}）。
  他の日とリージョン、オブジェクトロックの設定も確認してください。
limits.retentionDays: 監査ログを保持すべき日数。定めがなければ 0
signatures.evidence: 署名の検証結果
expiresEarly.message: ${vars.checked.ja}このルールを修正してください。
intact.message: ${vars.checked.ja}
finding.evidence.1: ${vars.checked.ja}
again.evidence: 復元後の署名の検証結果
proven.message: ${steps.again.summary.value().ja}${steps.again.retention.value().ja}他の日とリージョン、オブジェクトロックの設定も確認してください。
stillInvalid.message: ${steps.again.summary.value().ja}これらのファイルをレプリカから取得するか、欠落について監査責任者の承認を得てください。
words:
  The signatures could not be checked ({0}).: 署名を検証できませんでした（{0}）。
