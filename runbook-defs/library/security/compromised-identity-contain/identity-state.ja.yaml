texts: ja
title: IAM ユーザーまたはロールを特定して現状を保全
parameters.identity: user/名前 または role/名前。空ならキーの所有者
parameters.key: アクセスキーの ID。空でも可
assert-1.message: identity か、IAM ユーザーの長期キー（AKIA…）を key に指定してください。
assert-2.message: ${params.key} は ${params.identity} ではなく ${vars.name} のキーです。
user.evidence: 封じ込め前のユーザー
role.evidence: ロールと信頼ポリシー
