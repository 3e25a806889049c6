texts: ja
title: ロールにクラスターの管理権限を一時的に付与
summary: >-
  承認後にアクセスエントリを作成し、作業完了・期限切れ・切り戻しのいずれかで削除します。
  Tasuki 自身のロールと tasuki.yml の break-glass にあるロールは worker が拒否します。
parameters.role: IAM ロールの ARN
parameters.period: 付与する最長時間
assert-1.message: ${params.role} のアクセスエントリがすでにあるか、アクセスエントリを参照できません。
lend.title: ロールにクラスターの権限を一時的に付与
lend.gate: ${params.role} を ${params.period} の間 ${target.name} の管理者にしますか？
entry.title: ロールのアクセスエントリを作成
entry.undo: エントリは最後に必ず削除します。
grant.title: ロールにクラスターの管理者権限を付与
grant.undo: エントリと一緒に削除されます。
work.text: ${params.role} は ${params.period} の間 ${target.name} の管理者です。作業が終わったら回答してください。その時点で権限を削除します。
revoke.title: ロールのアクセスエントリを削除
granted.status: 'ロールのアクセスポリシー: ${size(result.associatedAccessPolicies)} 個'
