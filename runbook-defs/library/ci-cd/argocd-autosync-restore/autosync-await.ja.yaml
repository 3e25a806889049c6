texts: ja
title: オーナーにリマインドし、次のリマインドまでに Git が修正されれば一時停止を終了
summary: 自動同期が有効になると、実行を終了します。
parameters.namespace: Application の Namespace
parameters.application: Application の名前
parameters.revision: 一時停止した時点のリビジョン
parameters.object: クラスター上で修正したオブジェクト
parameters.fix: Git での修正内容（JSON）
parameters.request: そのプルリクエストの URL。なければ空
parameters.every: Git を確認する間隔
parameters.within: 次のリマインドまでの時間
remind.title: オーナーにリマインド
git.title: Git から障害の原因がなくなるまで待機
git.status: ${result.summary.ja} ${params.request}
refresh.title: 新しいコミットの取得を要求
compared.title: Argo CD が修正後のコミットと比較したことを確認
compared.status: ${result.summary.ja}
resume.title: 一時停止の承認どおりに自動同期を再開
ask.title: 改めて承認を得て自動同期を再開
ask.gate: >-
  ${params.application} の自動同期を再開しますか？${steps.compared.summary.optMap(s, s.ja).orValue("")}${steps.resume.because.optMap(s, s.ja).orValue("")}
ask.undo: 同期は取り消せません。
denied.title: 次のコミットを待機
denied.status: ${result.summary.ja}
byOthers.message: ${steps.git.summary.ja}
synced.title: 自動同期が有効なままで、クラスターが Git と一致することを確認
synced.status: ${result.summary.ja}
over.message: ${steps.synced.summary.ja}
words:
  "The auto-sync of {0} on {1} is paused, so no release arrives. Correct the fault in Git to end the pause.": "{1} の {0} は自動同期が一時停止中のため、リリースが届きません。再開するには Git で障害の原因を修正してください。"
  "The auto-sync of {0} on {1} is paused, so no release arrives. To end the pause, merge {2}": "{1} の {0} は自動同期が一時停止中のため、リリースが届きません。再開するには {2} をマージしてください。"
