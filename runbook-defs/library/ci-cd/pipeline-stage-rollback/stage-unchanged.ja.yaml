texts: ja
title: ステージはその後ロールバックもデプロイもされていません
parameters.pipeline: パイプライン名
parameters.stage: ステージ名
parameters.named: 戻し先の実行を担当者が指定している
parameters.execution: 直近のままであるべき実行。空なら問わない
parameters.region: リージョン。空なら対象のリージョン
out.message: ${params.stage} はすでにロールバックされています。
same.message: 実行 ${steps.latest.execution} が ${params.stage} に入りました。もう一度診断してください。
