texts: ja
title: 一時的な out-of-service の taint を追跡する
summary: node-volumes-release が開始します。taint が外されるか、ノードがなくなると終了します。それまでは担当者にリマインドします。何も変更しません。
temporary: ノード ${params.node} に out-of-service の taint を設定中
parameters.node: taint を付けたノード
first.title: 最初の確認まで待つ
inForce.title: taint かノードがなくなるのを待つ
inForce.status: ノードにはまだ taint があります
read.message: 措置が終わったかどうかを確認できません（${state.inForce} ${failure.inForce}）。
ended.message: ${params.node} の taint が外されたか、ノードがなくなりました。
words:
  "{0} is still out of service. Delete the node, or once it is repaired: kubectl taint node {0} node.kubernetes.io/out-of-service-":
    "{0} はまだ out-of-service です。ノードを削除するか、修復後に実行してください: kubectl taint node {0} node.kubernetes.io/out-of-service-"
