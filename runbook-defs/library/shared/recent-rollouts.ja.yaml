texts: ja
title: 最近のデプロイ
summary: ReplicaSet から Deployment の新しいリビジョンを探します。ロールバックは ReplicaSet を作らないため対象外です。
parameters.namespace: 調べる Namespace
parameters.window: さかのぼる期間
sets.title: ${params.namespace} の新しいリビジョンを確認
