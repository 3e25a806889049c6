texts: ja
title: DNS の重みの一時的な移動を追跡する
summary: multi-cluster-traffic-failover が開始します。重みを失ったレコードに再び重みが付くか、レコードがなくなると終了します。それまでは担当者にリマインドします。何も変更しません。
temporary: ${params.name} のトラフィックを ${params.from} から ${params.to} に迂回中
parameters.zone: ホストゾーンの ID
parameters.name: DNS 名
parameters.type: レコードの種類
parameters.from: 重みを失ったレコードのセット ID
parameters.to: 引き継いだレコードのセット ID
parameters.before: 元の重み
inForce.title: トラフィックが戻されるのを待つ
inForce.status: ${params.from} に重みが付いたことはまだ確認できません
ended.message: ${params.from} に再び重みが付いたか、レコードがなくなりました。
words:
  "{1} still gets no traffic of {0}; the weights were {3}. Restore them, or start multi-cluster-traffic-failover on the other cluster with from={2}, to={1} and permanent=true.":
    "{1} にはまだ {0} のトラフィックが流れていません（元の重み: {3}）。重みを戻すか、もう一方のクラスターで from={2}、to={1}、permanent=true として multi-cluster-traffic-failover を開始してください。"
