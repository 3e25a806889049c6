texts: ja
title: CodePipeline のステージの直近の実行を確認
parameters.pipeline: パイプライン名
parameters.stage: ステージ名
parameters.region: リージョン。空なら対象のリージョン
named.message: ${params.pipeline} にステージ「${params.stage}」はありません。あるステージは ${listed(steps.stages.names, "なし")} です。
