texts: ja
title: 待機中の Pod のための余裕の確保
summary: Namespace の Pod が起動できない理由を調べます。承認後に、使い切った ResourceQuota の引き上げ、指定したマネージドノードグループへのノード追加、上限に達したオートスケーラーの引き上げのうち最初に該当する 1 つを、最大 50 % の範囲で行います。KEDA・Argo CD・Flux が元に戻す場合は、代わりに編集すべき場所を示します。それ以外では変更は残るので Git にも反映してください。taint・アフィニティ・cordon されたノード・ボリュームは原因を示し、手動で対応します。Pod の削除や Disruption Budget の緩和はしません。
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
before.evidence: Pod が待機していた理由
limits.gate: クォータ ${params.namespace}/${steps.it.quota} の ${vars.limits} を ${params.percent} % 引き上げますか？
raise.title: ${full.resource} を引き上げ
lower.title: 上限を元に戻す
widen.title: オートスケーラーの上限を引き上げ
widen.gate: ${vars.scalers[0].scales} の Pod 数の上限を ${params.percent} % 増やしますか？呼び出し先の負荷も増えます。
narrow.title: 上限を元に戻す
placed.status: 'ノードを待っている Pod: ${result.waiting} 個${vars.cause == "nodes" || result.made ? "" : "。新しい Pod はまだ作成されていません"}'
placed.title: 不足していた Pod が作成され、ノードに配置されたことを確認
why.title: 原因を診断
parameters.workload: Pod/NAME など。空なら Namespace 全体
controlled.message: ${steps.control.where.value().ja}
byHand.message: ノードを追加するには nodegroup を指定して再実行してください。
finding.message: >-
  実行すると ${vars.cause == "quota" ? vars.limits : vars.cause == "nodes" ? params.nodegroup : vars.scalers[0].name}
  を ${params.percent} % 増やします。
room.message: >-
  ${params.namespace} にノードを待っている Pod はありません。${steps.harm.summary.ja}変更を Git にも反映してください。
