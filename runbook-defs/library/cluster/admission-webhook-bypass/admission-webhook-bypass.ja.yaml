texts: ja
title: クラスターを止めている Admission Webhook の回避
summary: 承認後に、失敗している Webhook の背後の Deployment を再起動します。bypass を指定すると先に failurePolicy を Ignore にし、作業完了・時間切れ・失敗のいずれでも Fail に戻します。設定は削除しません。バイパスには may-change の webhooks が、kube-system の Deployment には kube-system が必要です。Webhook の証明書と、素通りしたものの確認は手動で対応します。
symptoms.1: failed calling webhook エラー
symptoms.2: Pod を作成できない
symptoms.3: kubectl apply が内部エラーになる
symptoms.4: ポリシーエンジンの停止中にデプロイがすべて拒否される
temporary: '${params.bypass ? "応答しないアドミッション Webhook の迂回" : ""}'
parameters.webhook: エラーに出ている Webhook 名。空ならイベントから特定
parameters.bypass: Webhook の障害中はリクエストを検査なしで通す
parameters.period: バイパスの最長時間
parameters.restart: 背後の Deployment を再起動する
well.message: failurePolicy が Fail で失敗している Webhook は見つかりません。エラーに名前が出ている場合は webhook に指定してください。
finding.fix: 'Webhook ${vars.hook.name} を${params.bypass ? "迂回" : "再起動"}'
finding.cause: Webhook ${vars.hook.name} がリクエストを拒否しています（${listed(vars.hook.error, "応答するものがありません")}）。
finding.advice: 実行すると Deployment（${listed(vars.hook.deployment, "見つかりません")}、Ready の Pod は ${vars.hook.ready} 個）を再起動します。Deployment がない場合や Webhook が自身の Pod を妨げる場合は bypass を指定してください。何を強制している Webhook か、x509 エラーなら証明書と caBundle を確認してください。
something.message: ${vars.hook.name} には再起動する Deployment がありません。bypass を指定するか、提供元を修復してください。
before.evidence: 変更前に拒否されたリクエスト
openValidating.title: Validating Webhook の失敗を無視
openValidating.undo: 最後に必ず Fail に戻します。
openMutating.title: Mutating Webhook の失敗を無視
openMutating.undo: 最後に必ず Fail に戻します。
restart.title: Webhook の背後の Deployment を再起動
restart.undo: 再起動は取り消せません。
work.text: ${vars.hook.name} を ${params.period} の間バイパスしています。復旧したら回答してください。その時点で元に戻します。
closeValidating.title: Validating Webhook を再び強制
closeMutating.title: Mutating Webhook を再び強制
passed.evidence: バイパス後の Pod
serves.title: Webhook の背後の Deployment のロールアウトを確認
mend.gate: 最長 ${params.period} の間、リクエストを検査なしで通しますか？その間 ${vars.hook.name} のポリシーやサイドカー注入は適用されません。
restartOnly.title: Webhook の背後の Deployment を再起動
restartOnly.undo: 再起動は取り消せません。
restartOnly.gate: ${vars.hook.name} がリクエストを拒否しています。${vars.hook.namespace}/${vars.hook.deployment} を再起動しますか？
mended.message: ${vars.hook.name} は有効です。応答するかはテストしていないため、拒否されていた操作を試してください。バイパスした場合は ${run.started} 以降に作成されたものを確認してください。
serves.status: Pod ${result.replicas} 個中 ${result.readyReplicas} 個が Ready、${result.updatedReplicas} 個が更新済み
