texts: ja
title: 移行先はトラフィックを受けられます
parameters.namespace: Namespace
parameters.service: リクエストが失敗している Service
parameters.to: 移行先の宛先
parameters.pods: 移行先に必要な Ready な Pod の数
enough.message: ${params.to} の Ready な Pod が ${params.pods} 個未満です。先にスケールアウトしてください。
current.title: Ready な Pod の数を確認
