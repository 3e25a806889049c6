texts: ja
title: HTTP API のステージのデプロイまたはレート制限を変更
parameters.api: API の ID
parameters.stage: ステージ名
parameters.rollback: 値はデプロイ。そうでなければレート制限
parameters.from: 現在の値
parameters.to: 新しい値
parameters.autoDeploy: ステージの自動デプロイが有効
parameters.burst: 維持するバースト制限
parameters.detailedMetrics: 維持する詳細メトリクスの設定
parameters.region: リージョン。空なら対象のリージョン
manual.title: 自動デプロイを無効化
automatic.title: 自動デプロイを再び有効化
deploy.title: デプロイを切り戻す
redeploy.title: 新しいデプロイに戻す
raise.title: レート制限を引き上げる
lower.title: レート制限を元に戻す
