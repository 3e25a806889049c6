texts: ja
title: Auto Scaling グループの一時的な上限を追跡する
summary: cost-anomaly-contain が開始します。グループの最大サイズが変わるか、グループがなくなると終了します。それまでは担当者にリマインドします。何も変更しません。
temporary: Auto Scaling グループ ${params.group} の最大サイズを ${params.earlier} から ${params.cap} に制限中
parameters.group: グループ名
parameters.cap: 一時的な最大サイズ
parameters.earlier: 制限する前の最大サイズ
parameters.region: リージョン。空なら対象のリージョン
inForce.title: 最大サイズが変更されるのを待つ
inForce.status: 最大サイズはまだ ${params.cap} です
ended.message: ${params.group} の最大サイズが変わったか、グループがなくなりました。
words:
  "{0} still cannot grow beyond {1}. Once the cause is fixed: aws autoscaling update-auto-scaling-group --auto-scaling-group-name {0} --max-size {2} --region {3}.":
    "{0} はまだ {1} 台を超えて増やせません。原因の修正後に実行してください: aws autoscaling update-auto-scaling-group --auto-scaling-group-name {0} --max-size {2} --region {3}。"
