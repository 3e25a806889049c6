texts: ja
title: 障害のある宛先にまだトラフィックが流れています
parameters.namespace: Namespace
parameters.service: リクエストが失敗している Service
parameters.from: 障害のある宛先。空なら Ready な Pod がない宛先
parameters.restart: 再起動かポリシーの一時停止の依頼である（ルートの状態は問わない）
fails.message: ${params.service} のトラフィックは、もう障害のある宛先に流れていません。
latest.title: ルートを確認
