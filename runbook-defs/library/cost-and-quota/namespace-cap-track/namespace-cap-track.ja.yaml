texts: ja
title: Namespace の一時的な上限を追跡する
summary: namespace-cost-cap が開始します。ResourceQuota tasuki-cost-cap がなくなると終了します。それまでは担当者にリマインドします。何も変更しません。
temporary: ${params.namespace} の Pod 数をクォータ tasuki-cost-cap で制限中
parameters.namespace: 上限を設けた Namespace
inForce.title: クォータが削除されるのを待つ
inForce.status: クォータはまだあります
ended.message: ${params.namespace} のクォータ tasuki-cost-cap はなくなりました。
words:
  "The pods of {0} are still capped. Once the cause is fixed: kubectl delete resourcequota tasuki-cost-cap -n {0}.":
    "{0} の Pod 数はまだ制限されています。原因を解消したら実行してください: kubectl delete resourcequota tasuki-cost-cap -n {0}。"
