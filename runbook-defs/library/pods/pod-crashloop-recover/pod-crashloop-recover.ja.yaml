texts: ja
title: クラッシュを繰り返す Pod の復旧
summary: >-
  Pod がクラッシュする原因を切り分け、ログを保全します。新しいリリースが原因なら切り戻し、原因不明なら再起動します。
  setting を指定すると、先に ConfigMap の値を戻します。いずれも承認が必要です。
  メモリ不足と GitOps のリリースは専用のランブックに引き継ぎます。
  ConfigMap・Secret・イメージの欠落、プローブの失敗、ノード障害は手作業で対応します。依存先の疎通確認は行いません。
  変更後も失敗が続く場合は、変更を残したまま担当者の判断を待ちます。
symptoms.1: CrashLoopBackOff
symptoms.2: Pod が再起動を繰り返す
symptoms.3: Pod が Ready にならない
symptoms.4: コンテナが起動直後に終了する
parameters.namespace: Namespace
parameters.workload: Deployment/api など。Pod/NAME ならその Pod のワークロード
parameters.recent: この時間内のリリースを原因の候補とする
parameters.setting: 変更されて障害の原因になった ConfigMap名/キー
parameters.value: Git やバックアップにある正しい値。認証情報は入力しない
parameters.downtime: ロールアウト中の Pod 不足を許容する
parameters.steady: 正常な状態を保つべき時間
app.title: ワークロード、Pod、リリース履歴を確認
well.message: >-
  ${vars.name} にクラッシュしている Pod はありません。${steps.app.desired} 個中 ${steps.app.available}
  個が利用可能です。
proof.title: ログ、マニフェスト、イベントを保全
memory.message: >-
  ${vars.name} はメモリ不足です。終了コード ${vars.fault.exitCode}、上限
  ${vars.fault.memoryLimitBytes / 1048576}Mi、リビジョン ${vars.release.revision}（${vars.release.at}
  にデプロイ）。デプロイ直後なら release-rollback も検討してください。
oneNode.message: ${vars.name} は ${steps.app.onlyNode} でだけ失敗しています。このノードを確認してください。
gitOps.message: >-
  ${vars.name} の新しいリビジョン ${vars.release.revision} が失敗しています（${vars.fault.status}、終了コード
  ${vars.fault.exitCode}）。${steps.app.managedBy.tool} ${steps.app.managedBy.name} 経由での切り戻しが必要です。
noStart.message: >-
  ${vars.fault.pod} は起動できません: ${vars.fault.status} ${vars.fault.message}。再起動では直りません。
  イベントを確認し、不足している ConfigMap、Secret、イメージ、ボリューム、ノードを用意してください。キーの欠落は setting で戻せます。
killed.message: ${vars.fault.pod} はプローブの失敗で停止されているか、Ready になれません。タイムアウトと呼び出し先を確認してください。
single.message: >-
  ${vars.name} は終了コード ${vars.fault.exitCode}
  で失敗しています。${steps.proof.logInWords.ja}。 Deployment、StatefulSet、DaemonSet の Pod
  ではありません。起動元を確認してください。
findingRelease.message: >-
  ${vars.name} の新しいリビジョン ${vars.release.revision} は ${vars.release.at}
  のデプロイ以降失敗しています。${vars.fault.status}、終了コード
  ${vars.fault.exitCode}、${steps.proof.logInWords.ja}。実行するとリビジョン ${vars.release.previous}
  に切り戻します。変更点を確認してください: ${listed(vars.release.differences.join("; "), "表示できる差分なし")}
finding.message: >-
  ${vars.name} の Pod ${steps.app.desired} 個中 ${steps.app.failing}
  個が失敗しており、直近のリリースでは説明できません。終了コード
  ${vars.fault.exitCode}、${steps.proof.logInWords.ja}。 実行すると再起動します。先に依存先と
  ConfigMap の変更を確認してください（値は setting で戻せます）。発報中のアラート: ${listed(steps.around.awsIssues + steps.around.alerts, "確認できたものなし")}。
back.gate: >-
  ${vars.name} のリビジョン ${vars.release.revision} が失敗しています（${vars.fault.status}）。切り戻しますか？${size(vars.release.passedOver) == 0 ? "" :
  "Pod が稼働しなかったため、飛ばすリビジョン: " + vars.release.passedOver.map(r, string(r)).join(", ") + "。"}
restart.gate: >-
  ${vars.name} は終了コード ${vars.fault.exitCode} で失敗しており、直近のリリースでは説明できません。${params.setting == "" ? "異常な Pod だけ" : "すべての Pod "}を再起動しますか？
settle.title: 正常になるまで待機（StatefulSet を止めている Pod は承認後に削除）
mended.message: ${vars.name} は正常です。切り戻しや値の復元は、デプロイ元にも反映してください。
back.title: ワークロードを切り戻し
restart.title: ワークロードを再起動
