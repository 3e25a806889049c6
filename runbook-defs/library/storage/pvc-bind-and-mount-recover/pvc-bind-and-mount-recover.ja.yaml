texts: ja
title: PVC のバインドとボリュームのマウントの復旧
summary: PVC がバインドされない理由や、Pod がボリュームを待っている理由を調べます。承認後に、EC2 でボリュームが未使用と確認したうえで存在しないノードへのアタッチを削除するか、応答しない CSI コントローラーを再起動します（may-change の kube-system が必要）。どちらも取り消せません。強制デタッチや finalizer の削除はしません。StorageClass・ドライバーの IAM ロール・AZ・EFS のマウントターゲットは原因を示し、手動で対応します。
symptoms.1: PVC が Pending のまま
symptoms.2: ボリュームをアタッチできない
symptoms.3: ボリュームをマウントできない
symptoms.4: Pod が ContainerCreating のまま
symptoms.5: ボリュームとノードの AZ が合わない
parameters.namespace: Namespace
parameters.claim: PersistentVolumeClaim 名
parameters.trial: 稼働中の Pod を入れ替える前に、新しい Pod が Ready を保つべき時間
well.message: ${params.claim} はバインド済みで、待っている Pod はありません。
deadNode.message: ${params.claim} のボリュームは NotReady の ${steps.it.deadNode} にアタッチされています。
unbound.message: '${params.claim} は ${steps.it.claim.phase} です。StorageClass: ${listed(steps.it.claim.storageClass, "なし")}。直近の警告: ${listed(steps.it.warning, "なし")}。StorageClass の有無と、ドライバーの IAM ロール・KMS キーを確認してください。警告がなければ最初の Pod を待っているだけかもしれません。pod-pending-resolve を使ってください。'
unmounted.message: '${params.claim} はバインド済みですが、Pod が待機しています。直近の警告: ${listed(steps.it.warning, "なし")}。node affinity conflict ならボリュームの AZ にノードを追加します。Multi-Attach なら別の Pod が使用中です。EFS ならノードの AZ にマウントターゲットがあり、セキュリティグループが 2049 番を許可しているか確認します。ファイルシステムの破損には pvc-restore-from-backup を使います。'
findingStale.fix: ${params.claim} の残ったアタッチを削除
findingStale.cause: ${params.claim} のボリュームは、存在しない ${steps.it.stale[0].nodeName} にアタッチされた扱いです。
findingStale.advice: 実行するとそのアタッチを削除します。CSI コントローラーが削除しなかった理由を確認してください。
findingSilent.fix: ${vars.controller} を再起動
findingSilent.cause: ${params.claim} は未バインドで、${vars.controller} から応答がありません。
findingSilent.advice: 実行するとこのコントローラーを再起動します。インストールされているかと、そのログを確認してください。
before.evidence: 変更前の PVC
detach.title: 存在しないノードへのアタッチを削除
detach.gate: ${steps.it.stale[0].nodeName} は存在しません。${steps.it.claim.volume} のアタッチを削除しますか？データは残ります。
detach.undo: Kubernetes が Pod のあるノードにアタッチします。
released.message: CSI コントローラーがアタッチを解放しません。ログを確認してください。finalizer は削除しないでください。
restart.title: CSI コントローラーを再起動
restart.gate: ${vars.controller} を再起動しますか？マウント済みのボリュームには影響しません。
restart.undo: 再起動は取り消せません。
bound.title: PVC のバインドを確認
mounted.title: 待っている Pod がないことを確認
bound.status: 'PVC の状態: ${result.phase}'
mounted.status: 'この PVC を使う Pending の Pod: ${result.waiting} 個'
recovered.message: >-
  変更前は ${params.claim} ${vars.stale ? "を待つ Pod がありました" : "がバインドされていませんでした"}。${state.bound == "done" && state.mounted == "done"
  ? "現在はバインド済みで、待っている Pod はありません。" : "バインドされたことと、Pod が起動したことを確認してください。"}
