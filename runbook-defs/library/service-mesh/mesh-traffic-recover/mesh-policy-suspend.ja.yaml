texts: ja
title: 承認後に AuthorizationPolicy を一時停止して終了
summary: >-
  ポリシーに istio.io/dry-run を付け、サイドカーが判定をログに残すだけにします。何も削除しません。
  作業の完了時、時間切れ、実行の取り消しのいずれでも、この注釈を false にします。
parameters.namespace: Namespace
parameters.name: ポリシーの名前
parameters.period: 一時停止する最長時間
was.evidence: 一時停止前のポリシー
enforced.message: ${params.name} は ALLOW でも DENY でもないか、すでに istio.io/dry-run が付いています。管理元で変更してください。
finding.fix: ポリシー ${params.name} を一時停止
finding.message: >-
  ${steps.was.kind} ポリシー ${params.name} は適用中です。実行すると最長 ${params.period} 停止します。${vars.effect.ja}。
  意図的な遮断でないかと、プロキシのログの rbac_access_denied を確認してください。
window.title: ポリシーを一時停止
window.gate: ${steps.was.kind} ポリシー ${params.namespace}/${params.name} を最長 ${params.period} 停止しますか？${vars.effect.ja}。
mark.title: dry-run の注釈を付与
mark.undo: 最後に必ず適用を再開します。
work.text: ${params.name} を ${params.period} の間停止しています。管理元で修正または削除してください。回答すると、その時点で一時停止を終了します。
unmark.title: ポリシーの適用を再開
late.message: 回答がないまま ${params.name} の一時停止が終わりました。未修正なら、リクエストは再び失敗します。
over.message: >-
  ${params.name} の一時停止は終わりました。${steps.harm.summary.ja}
marked.status: '${result.there ? "ポリシーはドライランになっています" : "ポリシーにドライランの指定がありません"}'
was.title: ポリシーを確認
marked.title: ポリシーがドライランになったことを確認
work.title: 管理元でポリシーを修正
left.title: ポリシーが残っているかを確認
words:
  What it denies then gets through: このポリシーが拒否していた通信が通ります
  Workloads without another ALLOW policy then accept every caller; those with one lose what this allows:
    他に ALLOW ポリシーがないワークロードはすべての呼び出し元を受け入れ、あるワークロードではこのポリシーによる許可がなくなります
