texts: ja
title: パイプラインの失敗箇所を取得
parameters.pipeline: 名前またはプロジェクト
parameters.githubRun: GitHub Actions の実行 ID。空なら CodePipeline
parameters.region: リージョン。空なら対象のリージョン
stages.evidence: パイプラインの各ステージ
cancelled.title: ジョブがタイムアウトしたかを確認
github.evidence: GitHub Actions の実行
