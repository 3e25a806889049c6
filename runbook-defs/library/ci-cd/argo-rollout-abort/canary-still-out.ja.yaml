texts: ja
title: Argo Rollout は新バージョンと安定版を並行して動かしています
parameters.namespace: Namespace
parameters.rollout: Rollout の名前
parameters.version: 新バージョンのハッシュ。空なら問わない
open.message: ${params.rollout} の更新は、すでに中止されたか完全に昇格されました。
same.message: ${params.rollout} に別のバージョンがデプロイされました。もう一度診断してください。
