texts: ja
title: Argo Rollouts の問題のあるカナリア・Blue/Green 更新の中止
summary: >-
  承認後に更新を中止し、Argo Rollouts が全トラフィックを安定版に戻します。
  Rollout には問題のあるテンプレートが残り、Git で revert するまで Degraded のままです。切り戻すと更新が最初から再開します。
  完全に昇格済みの更新は中止できないため、手作業で対応します。
symptoms.1: カナリアがエラーを返す
symptoms.2: Argo Rollout が問題のあるバージョンで一時停止している
symptoms.3: Blue/Green のプレビューが動かない
parameters.namespace: Namespace
parameters.rollout: Rollout の名前
parameters.steady: 安定版が全 Pod を保つべき時間
rollout.title: Rollout を確認
aborted.message: ${params.rollout} の更新は中止済みです。Git でリリースを revert してください。
promoted.message: ${params.rollout} には進行中の更新がないか、戻せる安定版がありません。Git で revert するか、kubectl argo rollouts undo を使ってください。
stable.title: 安定版が残っているか確認
kept.message: ${params.rollout} の安定版の ReplicaSet がありません。Git でリリースを revert してください。
finding.fix: ${params.rollout} の更新を中止
finding.message: >-
  ${params.rollout} では新バージョン（${listed(steps.rollout.images, "workloadRef で指定")}）の Pod が ${steps.rollout.updated} 個、
  安定版の Ready な Pod が ${steps.stable.ready[0]} 個動いています（必要数 ${steps.rollout.wanted}）。実行すると更新を中止します。
  AnalysisRun と、新バージョンがデータを移行していないかを確認してください。
before.evidence: 中止前の Rollout
abort.title: 更新を中止
abort.gate: >-
  ${params.rollout} の更新を中止しますか？
  全トラフィックが安定版（Ready な Pod ${steps.stable.ready[0]} 個、必要数 ${steps.rollout.wanted}）に戻ります。
resume.title: 更新を最初から再開
serves.title: 安定版の全 Pod が Ready であることを確認
seen.title: Argo Rollouts が中止を実行したことを確認
back.message: >-
  ${params.rollout} は安定版に戻りました。${steps.harm.summary.ja}Git でリリースを revert してください。
serves.status: 安定版の Pod ${result.wanted} 個中 ${result.ready} 個が Ready
seen.status: '${result.aborted ? "更新は中止されました" : "Argo Rollouts はまだ中止を記録していません"}'
