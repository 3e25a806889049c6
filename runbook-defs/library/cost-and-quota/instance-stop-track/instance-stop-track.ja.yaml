texts: ja
title: 一時的に停止したインスタンスを追跡する
summary: cost-anomaly-contain が開始します。すべてのインスタンスが再び起動されるか終了されると、追跡を終えます。それまでは担当者にリマインドします。何も変更しません。
temporary: 'コストのため停止中: ${params.instances.join(", ")}'
parameters.instances: インスタンスの ID
parameters.region: リージョン。空なら対象のリージョン
inForce.title: インスタンスが起動または終了されるのを待つ
inForce.status: '停止中: ${result.left.join(", ")}'
ended.message: すべてのインスタンスが起動または終了されました。
words:
  "Instances in {0} that were stopped because of their cost are still stopped, and their volumes still cost. Start them, or take snapshots and terminate them. They have the tag tasuki:stopped-by, and are among these: {1}.":
    "コストのために停止した {0} のインスタンスが停止したままで、ボリュームの課金が続いています。起動するか、スナップショットを取得してから終了してください。タグ tasuki:stopped-by が付いた、次のいずれかです: {1}。"
