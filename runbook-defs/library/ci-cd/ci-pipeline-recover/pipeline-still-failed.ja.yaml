texts: ja
title: パイプラインはまだ再実行されていません
parameters.pipeline: 名前またはプロジェクト
parameters.githubRun: GitHub Actions の実行 ID。空なら CodePipeline
parameters.region: リージョン。空なら対象のリージョン
assert-1.message: ${params.pipeline} はすでに再実行中か、成功しています。
