texts: ja
title: 承認後に ConfigMap の値を 1 つ復元
summary: Kubernetes は ConfigMap の履歴を持たないため、値は担当者が指定します。取り消すと実行前の値に戻しますが、追加したキーは削除せず、Pod も再起動しません。
parameters.namespace: Namespace
parameters.pod: この ConfigMap を使っているはずの Pod
parameters.setting: ConfigMap名/キー
parameters.value: 正しい値
given.message: ${params.setting} の正しい値を value に指定してください。
user.title: Pod が使う ConfigMap を確認
used.message: '${params.pod} は ${vars.name} を使っていません。使用中の ConfigMap: ${listed(steps.user.maps, "なし")}。'
was.title: 現在の値を確認
elsewhere.message: ${vars.name} は immutable です。Git で元に戻してください。
controlled.message: ${steps.control.where.ja}
visible.message: ${params.setting} は認証情報を含みます。Tasuki からは見えず、元に戻せないため、手作業で設定してください。
differs.message: ${params.setting} はすでにその値です。Pod を再起動するには setting なしで開始してください。
finding.fix: ${params.setting} を元に戻す
finding.cause: '${params.pod} が使う ${params.setting} は${steps.was.exists ? "別の値になっています" : "存在しません"}。'
finding.advice: 実行すると指定の値を設定し、Pod を再起動します。変更者と、${vars.name} を使う他のワークロードを確認してください。
put.title: ${params.setting} を設定
put.gate: >-
  ${params.setting} を指定の値にしますか？${vars.name} を使うすべてのワークロードに影響します。${steps.was.exists ? "" : "このキーは現在存在せず、取り消しても削除されません。"}再起動はこの後に確認します。
setBack.title: 実行前の値に復元
