texts: ja
title: 待機中の Pod のための余裕の確保
summary: Namespace の Pod が起動できない理由を調べます。承認後に、使い切った ResourceQuota の引き上げ、指定したマネージドノードグループへのノード追加、上限に達したオートスケーラーの引き上げのうち最初に該当する 1 つを、最大 50 % の範囲で行います。変更は残るので Git にも反映してください。taint・アフィニティ・cordon されたノード・ボリュームは原因を示し、手動で対応します。Pod の削除や Disruption Budget の緩和はしません。
symptoms.1: Pod が Pending のまま
symptoms.2: スケジューリングの失敗
symptoms.3: CPU やメモリの不足
symptoms.4: ResourceQuota の超過
symptoms.5: HPA が上限に達した
symptoms.6: 増やしたレプリカを載せるノードがない
parameters.namespace: Pod が待機している Namespace
parameters.nodegroup: 増やしてよいマネージドノードグループ
parameters.autoscaler: HorizontalPodAutoscaler。空なら上限に達した最初のもの
parameters.percent: 引き上げる割合（%）
well.message: ${params.namespace} にノード・クォータ・オートスケーラーを待っている Pod はありません。
byHand.message: ${params.namespace} の ${steps.it.waiting} 個の Pod を配置できるノードがありません（${listed(steps.it.scheduler, "理由の報告なし")}）。空きが足りない場合は nodegroup を指定して再実行するか、Karpenter や Cluster Autoscaler がノードを増やさない理由を確認してください。ボリュームが原因なら pvc-bind-and-mount-recover を使います。それ以外は taint・アフィニティ・誰が cordon したかを確認してください。
before.evidence: Pod が待機していた理由
limits.gate: クォータ ${params.namespace}/${steps.it.quota} の ${vars.limits} を ${params.percent} % 引き上げますか？
raise.title: ${full.resource} を引き上げ
lower.title: 上限を元に戻す
widen.title: オートスケーラーの上限を引き上げ
widen.gate: ${vars.scalers[0].scales} の Pod 数の上限を ${params.percent} % 増やしますか？呼び出し先の負荷も増えます。
narrow.title: 上限を元に戻す
placed.title: 不足していた Pod が作成され、ノードに配置されたことを確認
finding.message: Pod を拒否しているクォータの上限は ${listed(vars.limits, "なし")}、配置できない Pod は ${steps.it.waiting} 個（${listed(steps.it.scheduler, "報告なし")}）、上限に達したオートスケーラーは ${listed(vars.scalers.map(h, h.name), "なし")} です。実行すると最初に該当するものを ${params.percent} % 増やします。本当の需要か、ループやリークでないかを確認してください。
