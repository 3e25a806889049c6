texts: ja
title: 使用中のプロバイダーはまだ障害中で、切り替えも未実施
parameters.namespace: Namespace
parameters.configMap: 切り替え設定のある ConfigMap
parameters.key: プロバイダーを指定するキー
parameters.to: 切り替え先を表す値
parameters.url: 使用中のプロバイダーのヘルスチェック URL。空なら確認しない
same.message: ${params.key} はすでに ${params.to} です。
down.message: 使用中のプロバイダーは復旧しています。
