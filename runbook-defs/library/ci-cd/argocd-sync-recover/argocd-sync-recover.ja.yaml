texts: ja
title: Argo CD の Application の同期の復旧
summary: 承認後に、止まっている同期を中断し、承認者に示したリビジョンそのものに同期します（手動の変更は上書きされます）。repo server が応答しない場合はそれを再起動します。削除は prune 指定時のみ、${limits.maxPruned} 個までで、PVC・PV・Namespace・CRD は対象外です。自動同期を Tasuki が停止している場合は argocd-autosync-restore を提案し、それ以外で停止中の場合は拒否します。同期を戻すには release-rollback を使います。認証情報・壊れたマニフェスト・変更不可のフィールドは手動で対応します。
symptoms.1: Argo CD の同期に失敗する
symptoms.2: Application が OutOfSync
symptoms.3: 同期がフックで止まっている
symptoms.4: ComparisonError が出る
symptoms.5: マニフェストのドリフト
symptoms.6: Git にマージした変更がクラスターに反映されない
parameters.application: Application 名
parameters.namespace: Application の Namespace
parameters.prune: Git にないものも削除する
parameters.patience: これより長い同期は止まっているとみなす
parameters.steady: 1m 未満なら、障害の解消を待つ時間は 15 分ではなく 1 分
limits.maxPruned: 1 回の同期で削除するオブジェクト数の上限
well.message: ${params.application} は同期済みか、同期の開始から ${params.patience} 未満です。
byHand.message: '${params.application} は再同期しても解決しません。Argo CD のメッセージ: ${listed(vars.app.errors + [vars.app.says], "なし")}。リポジトリとクラスターの認証情報、マニフェストを確認してください。変更不可のフィールドはオブジェクトの再作成が必要です。'
repoElsewhere.message: repo server が応答しないため、Argo CD は ${params.application} を比較できません。repo server を再起動するには、管理クラスター ${vars.app.management} でこのランブックを開始してください。
findingRepo.fix: argocd-repo-server を再起動
findingRepo.cause: Argo CD が ${params.application} を比較できません（${vars.app.errors[0]}）。
findingRepo.advice: 実行すると argocd-repo-server を再起動します。メモリ不足でないか、Git が応答するかを確認してください。
pausedByTasuki.message: ${params.application} の自動同期は Tasuki が停止しています。Git から障害の原因がなくなると再開されます。
notPaused.message: ${params.application} の自動同期は停止されています。同期すると、ロールバックしたリリースが戻るおそれがあります。
mayPrune.message: '数が多いかデータを持つ可能性があるため、次の削除は手動で行ってください: ${vars.app.surplus.join(", ")}。'
finding.fix: ${params.application} を同期
finding.cause: '${params.application} は ${vars.app.sync} です。'
finding.advice: '実行すると ${vars.wanted} に同期します。意図的な変更があっても、次のオブジェクトは上書きされます: ${listed(vars.app.differing, "なし")}。Git にないもの: ${listed(vars.app.surplus, "なし")}。前回の同期: ${listed(vars.app.says, "なし")}。'
before.evidence: 変更前の Application
repo.title: repo server を再起動
repo.gate: argocd-repo-server を再起動しますか？
repo.undo: 再起動は取り消せません。
mend.gate: '${params.application} を ${vars.wanted} に同期しますか？削除されるもの: ${listed(vars.app.surplus.filter(s, params.prune), "なし")}。上書きされるもの: ${listed(vars.app.differing.filter(d, !(d in vars.app.surplus)), "なし")}。この中のワークロードは稼働中の Pod すべてが影響を受け、新しい Pod の事前確認はありません。'
stop.title: 止まっている同期を中断
stop.undo: 次の同期が代わりになります。
sync.title: Application を同期
sync.undo: 戻すには release-rollback を使います。
healthy.title: 比較できること、同期後は Healthy であることを確認
mended.message: >-
  ${params.application} は ${vars.app.sync} から ${steps.healthy.sync} になりました。${steps.harm.summary.optMap(s, s.ja).orValue(
  steps.healthy.sync == "OutOfSync" ? "必要に応じて prune=true を付けて再実行してください。" : vars.repoDown ? "Argo CD は再び比較できます。"
  : "デプロイ先がこのクラスターの Namespace ではないため、ワークロードは手動で確認してください。")}
stopped.status: '同期のフェーズ: ${listed(string(result.phase), "なし")}'
healthy.status: 同期状態 ${result.sync}、ヘルス ${result.health}
