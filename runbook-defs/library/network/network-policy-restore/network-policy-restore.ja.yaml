texts: ja
title: NetworkPolicy の復元、または通信を遮断する新しいポリシーの削除
summary: >-
  Kubernetes はポリシーの履歴を持ちません。saved に Git やバックアップの spec を渡すと、指定したポリシーをその内容に戻します。 delete を指定すると、指定したポリシーを削除します。どちらもなければ、原因の候補（直近 2 時間で最新のポリシー）を示すだけです。 どちらの変更も承認が必要で、切り戻すと元の状態に戻ります。 隔離用のポリシーと Argo CD・Flux が元に戻すものは変更しません。from と to を指定すると、その接続を遮断しているポリシーを示します。tasuki.yml でイメージ netcheck を許可していれば、変更の前後に呼び出し元の Pod から接続をテストします。
symptoms.1: 変更後に Pod 間で通信できない
symptoms.2: 全拒否のポリシーが追加された
symptoms.3: NetworkPolicy が削除・編集された
parameters.namespace: Pod または通信相手の Namespace
parameters.policy: ポリシー名。空なら最新のもの
parameters.saved: 正しい spec の JSON（yq -o=json .spec FILE など）
parameters.delete: 代わりに、指定したポリシーを削除する
parameters.recent: この時間内に作成または編集されたポリシーを原因の候補とする
parameters.steady: 元に戻されないことを確認する時間
whose.message: 戻す、または削除するポリシーの名前を policy に指定してください。
either.message: saved と delete はどちらか一方だけ指定してください。
noQuarantine.message: ${params.policy} は侵害された Pod を隔離しています。代わりに、作成した実行を切り戻してください。
well.message: >-
  ${params.namespace} に、最近書き込まれたポリシーや saved と異なるポリシーはありません。現在のポリシー: ${listed(steps.policies.names, "なし")}。
  ポリシーやフィールドの削除が原因なら policy と saved を指定してください。それ以外は通信相手の Namespace とセキュリティグループを確認してください。
one.message: ${steps.policies.found.map(p, string(p.metadata.name)).join("、")} は同時に書き込まれました。1 つを policy に指定してください。
gitOps.message: ${steps.control.where.value().ja}
notWideOpen.message: saved の spec は 80 と 443 以外のポートをインターネット全体に開放します。意図したものなら手作業で適用してください。
finding.message: >-
  ${vars.name} ${size(vars.was) == 0 ? "は存在しません" : params.saved != "" ? "は saved の spec と異なります"
  : "の最終更新: " + string(vars.was.metadata.lastEdit.time)
  + (vars.was.metadata.lastEdit.manager == "" ? "" : "、更新者: " + string(vars.was.metadata.lastEdit.manager))}。
  ${params.delete ? "実行すると削除します" : params.saved != "" ? "実行すると saved の spec に戻します"
  : "変更するには、policy に名前を指定し、saved または delete=true を指定してください"}。
  ${params.namespace} のポリシー: ${listed(steps.policies.names, "なし")}。意図的な遮断でないか確認してください。
chosen.message: 何も変更していません。policy=${vars.name} と、saved（正しい spec）または delete=true を指定して再実行してください。
before.evidence: 変更前のポリシー
remove.title: ${vars.name} を削除
recreate.title: ポリシーを再作成（アノテーションは除く）
put.title: ${vars.name} を saved の spec に戻す
setBack.title: ポリシーを実行前の spec に戻す
takeOut.title: 復元したポリシーを削除
stays.title: 元に戻されないことを確認
restored.message: >-
  ${vars.name} を${params.delete ? "削除しました" : " saved の内容に戻しました"}。${steps.harm.summary.ja}ポリシーの管理元も修正してください。
stays.status: '${result.version == steps.put.resourceVersion.orValue("") ? "この実行が設定した状態のままです" : "この実行の後に変更されています"}'
remove.gate: ${params.namespace} の NetworkPolicy ${vars.name} を削除しますか？ 他のポリシーの対象でない Pod はすべての通信が許可されます。他のポリシーの対象の Pod は、このポリシーによる許可を失います。${vars.testResult.ja}
put.gate: ${params.namespace} の NetworkPolicy ${vars.name} を saved の spec に戻しますか？${vars.testResult.ja}
parameters.from: 呼び出し元（Deployment/web など）
parameters.to: 呼び出し先（api:8080 や api.shop:8080 など）
parameters.fromNamespace: 呼び出し元が別の Namespace にある場合、その Namespace
bothEnds.message: from と to は両方指定するか、両方とも省略してください。
traced.cause: ${steps.trace.cause.value().ja}
traced.evidence.0: ${steps.trace.change.value().ja}
traced.advice: 意図した変更か確認してください。変更するには、namespace=${steps.trace.policyNamespace.value()}、policy=${steps.trace.policy.value()}、fromNamespace=${vars.callers} と、saved または delete=true を指定して開始し直してください。
untraced.message: ${steps.trace.cause.value().ja}セキュリティグループとルートは network-path-diagnose で確認してください。
earlier.title: 変更前に接続をテスト
later.title: 変更後に接続をテスト
stillBlocked.message: 変更は残りますが、${params.from.value()} はまだ ${params.to} に接続できません。policy を指定せずに診断し直し、他の遮断箇所を確認してください。
reconnected.message: ${params.from.value()} から ${params.to} への接続は、${vars.name} の変更前は失敗し、現在は成功します。ポリシーの管理元も修正してください。
words:
  No connection was tested.: 接続はテストしていません。
