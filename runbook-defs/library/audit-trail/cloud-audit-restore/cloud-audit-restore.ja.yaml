texts: ja
title: CloudTrail と AWS Config の記録の再開
summary: >-
  欠落期間の API 呼び出しを保全します。
  承認後に証跡の開始・修正・再作成、Config の配信チャネルの再作成、レコーダーの開始を行い、これらは切り戻しません。
  記録上の直近の変更をオーナーに通知し、新しいログの配信を待ちます。
  実行者の封じ込め、バケットやキーのポリシーの復元、レコーダーの再作成は手動で対応します。その権限があると、Tasuki が任意のバケットを公開したりロールを渡したりできてしまうためです。
symptoms.1: CloudTrail が停止された
symptoms.2: 証跡が削除された
symptoms.3: 監査ログが届かない
symptoms.4: AWS Config が記録していない
parameters.trail: 証跡の名前または ARN。空なら対象外
parameters.recorder: AWS Config のレコーダー名。* なら名前を問わない。空なら対象外
parameters.bucket: 証跡の正しい配信先。空なら変更しない
parameters.configBucket: 削除された AWS Config の配信チャネルの配信先
parameters.baseline: 検証・全リージョン・管理イベントも有効にする
parameters.region: 証跡のホームリージョン。空なら対象のリージョン
parameters.actor: 停止した実行者。省略すると CloudTrail で確認
parameters.since: 欠落の開始時刻。省略すると停止時刻、なければ 1 日前
parameters.pager: 呼び出し先のサービス。空なら呼び出さない
assert-1.message: trail か recorder を指定してください。証跡は aws cloudtrail list-trails で確認できます。
uncompared.message: >-
  証跡の配信先は ${steps.audit.bucket} ですが、自組織のバケットかどうかは Tasuki では判断できません。
  違う場合は bucket を指定して再実行してください。
  記録上の直近の変更: ${vars.actor.ja}。
finish-1.message: '記録は正常です。記録上の直近の変更: ${vars.actor.ja}。'
finish-2.message: >-
  検出: ${steps.audit.inWords.ja}。直近の変更: ${vars.actor.ja}。
  証跡が削除された場合は bucket を、配信チャネルが削除された場合は configBucket を指定して再実行してください。レコーダーは手動で再作成してください。
  配信に失敗する場合は、バケットとキーのポリシーを Git か Config の履歴から復元してください。
  cloudtrail.amazonaws.com には s3:GetBucketAcl、s3:PutObject、kms:GenerateDataKey* が必要です。
finding.message: >-
  ${listed(params.trail, steps.audit.recorder)} の記録に次の異常があります: ${steps.audit.inWords.ja}。
  実行すると ${vars.since} 以降の API 呼び出しを保全し、記録を再開します。
  ${vars.bucket == "" ? "" : "配信先バケット " + vars.bucket + " が自組織のものかと、"}直近の変更を確認してください: ${vars.actor.ja}。
gap.evidence: 欠落期間中のこのリージョンでの変更
restore.title: 記録を再開
restore.gate: >-
  ${[params.trail, steps.audit.recorder].join(" ").trim()} の ${steps.audit.inWords.ja} を修復しますか？
  配信先バケット（${listed(vars.bucket, "なし")}）が自組織のものか確認してください。
  削除された証跡や配信チャネルを再作成しても、KMS キー・プレフィックス・トピック・データイベントは戻りません。
  記録上の直近の変更: ${vars.actor.ja}。
create.title: 証跡を再作成（以前のプレフィックス・KMS キー・データイベントは含まない）
create.undo: 再開した記録は止めません。
correct.title: 証跡の設定を修正
correct.undo: 記録の範囲は狭めません。
start.title: 証跡の記録を開始
start.undo: 再開した記録は止めません。
select.title: 既存の設定に管理イベントの記録を追加
select.undo: 記録の範囲は狭めません。
channel.title: バケット ${params.configBucket} への配信チャネルを再作成
channel.undo: 再開した記録は止めません。
record.title: レコーダーを開始
record.undo: 再開した記録は止めません。
finish-3.message: >-
  記録を再開しました。
  欠落期間は ${vars.since} から ${vars.restored} として扱ってください。
  保全した変更の件数: ${steps.gap.count.orValue("なし（CloudTrail を参照できません）")}。
  他のリージョンの分は 90 日以内にエクスポートしてください。
  配信先バケット: ${listed(vars.bucket, "なし")}。
finding.fix: 監査ログ ${listed(params.trail, steps.audit.recorder)} の記録を再開
finding.cause: '監査ログ ${listed(params.trail, steps.audit.recorder)} の記録に異常があります: ${steps.audit.inWords.ja}。'
finding.evidence.0: '直近の変更: ${vars.actor.ja}。'
finding.advice: '${vars.bucket == "" ? "" : "配信先バケット " + vars.bucket + " が自組織のものかと、"}予定された変更かどうかを確認してください。'
words:
  "Auditing in {0} was interrupted. Last recorded change: {1}. Unless it was agreed, run compromised-identity-contain.":
    "{0} の監査記録が中断されました。記録上の直近の変更：{1}。予定外なら compromised-identity-contain を実行してください。"
