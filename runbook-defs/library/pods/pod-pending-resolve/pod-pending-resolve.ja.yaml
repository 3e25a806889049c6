texts: ja
title: 待機中の Pod のための余裕の確保
summary: Namespace の Pod が起動できない理由を調べます。承認後に、使い切った ResourceQuota の引き上げ、指定したマネージドノードグループへのノード追加、上限に達したオートスケーラーの引き上げのうち最初に該当する 1 つを行います。変更は残るので Git にも反映してください。KEDA・Argo CD・Flux が元に戻す場合と、taint・アフィニティ・cordon されたノード・ボリュームなどその他の原因には、修正の対応表にある修正を提案します。Pod の削除や Disruption Budget の緩和はしません。
symptoms.1: Pod が Pending のまま
symptoms.2: スケジューリングの失敗
symptoms.3: CPU やメモリの不足
symptoms.4: ResourceQuota の超過
symptoms.5: HPA が上限に達した
symptoms.6: 増やしたレプリカを載せるノードがない
parameters.namespace: Pod が待機している Namespace
parameters.nodegroup: 増やしてよいマネージドノードグループ
parameters.autoscaler: HorizontalPodAutoscaler。空なら上限に達した最初のもの
parameters.percent: 引き上げる割合（%）。50 の場合、診断とそのボタンでは診断が提案する値を使います
before.evidence: Pod が待機していた理由
limits.gate: クォータ ${params.namespace}/${vars.quota} を引き上げますか（${vars.raises}）？
raise.title: ${full.resource} を引き上げ
lower.title: 上限を元に戻す
widen.title: オートスケーラーの上限を引き上げ
widen.gate: ${vars.scalers[0].scales} の Pod 数の上限を ${vars.maxReplicas} に増やしますか？呼び出し先の負荷も増えます。
narrow.title: 上限を元に戻す
placed.status: 'ノードを待っている Pod: ${result.waiting} 個${vars.lacking == "nodes" || result.made ? "" : "。新しい Pod はまだ作成されていません"}'
placed.title: 不足していた Pod が作成され、ノードに配置されたことを確認
why.title: Pod が待機している原因を診断
parameters.workload: Pod/NAME など。空なら Namespace 全体
controlled.message: ${steps.control.where.value().ja}
byHand.message: ノードを追加するには nodegroup を指定して再実行してください。
finding.message: >-
  ${vars.lacking == "nodes" ? fill("実行すると {1} を {0} % 増やします。", string(params.percent), params.nodegroup)
  : vars.lacking == "quota" ? fill("実行するとクォータを引き上げます（{0}）。", vars.raises)
  : fill("実行すると {0} の上限を {1} に引き上げます。", vars.scalers[0].name, string(vars.maxReplicas))}
room.message: >-
  ${params.namespace} にノードを待っている Pod はありません。${steps.harm.summary.ja}変更を Git にも反映してください。
gone.message: 障害はすでに解消しているため、何も変更していません。
finding.fix: '${vars.insisted ? fill("{0} の余裕を確保", params.namespace) : vars.offer.title.ja}'
limits.title: クォータを引き上げ
