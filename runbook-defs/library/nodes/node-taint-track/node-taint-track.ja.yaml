texts: ja
title: 一時的な out-of-service の taint を追跡する
summary: node-volumes-release が開始します。taint が外されるか、ノードがなくなると終了します。それまでは担当者にリマインドします。ノードが 30 分間 Ready であれば、node-taint-remove を開始して承認を依頼します（最初の 4 週間、週に 1 回まで）。
temporary: ノード ${params.node} に out-of-service の taint を設定中
parameters.node: taint を付けたノード
inForce.title: taint かノードがなくなるのを待つ
inForce.status: ノードにはまだ taint があります
ended.message: ${params.node} の taint が外されたか、ノードがなくなりました。
offers.title: taint を外すことを提案
recovered.title: ノードが 30 分間 Ready になるのを待つ
recovered.status: ノードは 30 分間続けて Ready になっていません
restore.title: taint を外す承認を依頼
words:
  "{0} is still out of service. Delete the node, or once it is repaired: kubectl taint node {0} node.kubernetes.io/out-of-service-":
    "{0} はまだ out-of-service です。ノードを削除するか、修復後に実行してください: kubectl taint node {0} node.kubernetes.io/out-of-service-"
