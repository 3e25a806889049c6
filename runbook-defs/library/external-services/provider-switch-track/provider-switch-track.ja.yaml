texts: ja
title: プロバイダーの一時的な切り替えを追跡する
summary: provider-failover が開始します。ConfigMap のキーが別の値になるか、ConfigMap がなくなると終了します。それまでは担当者にリマインドします。何も変更しません。
temporary: ${params.namespace}/${params.deployment} が ${params.from} の代わりに ${params.to} を使用中
parameters.namespace: 対象の Namespace
parameters.deployment: 切り替えた Deployment
parameters.configMap: 切り替え用のキーを持つ ConfigMap
parameters.key: そのキー
parameters.from: 元の値
parameters.to: 一時的な値
inForce.title: 元に戻されるのを待つ
inForce.status: ${params.key} はまだ ${params.to} です
ended.message: ${params.configMap} の ${params.key} は ${params.to} ではなくなりました。
words:
  "{0}/{1} still uses {2}. To go back, start provider-failover with configMap={3}, key={4}, to={5} and permanent=true.":
    "{0}/{1} はまだ {2} を使っています。戻すには、configMap={3}、key={4}、to={5}、permanent=true で provider-failover を開始してください。"
