texts: ja
title: パイプラインの失敗箇所を取得
parameters.pipeline: 名前またはプロジェクト
parameters.githubRun: GitHub Actions の実行 ID。空なら CodePipeline
parameters.region: リージョン。空なら対象のリージョン
stages.evidence: パイプラインの各ステージ
github.evidence: GitHub Actions の実行
