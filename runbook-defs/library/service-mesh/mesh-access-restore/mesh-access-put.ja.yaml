texts: ja
title: 承認後に AuthorizationPolicy または Gateway を保存済みの spec に戻す
parameters.namespace: Namespace
parameters.object: 種類と名前
parameters.saved: spec の JSON
gitOps.message: ${steps.old.where.value().ja}
ofThisKind.message: saved は ${params.object} の spec ではありません。spec の中身だけを指定してください。
covers.message: >-
  ${params.object} には、saved にない ${vars.extra.join("、")} があります。saved が本当にこのオブジェクトのものなら、
  それらのキーを明記する（"action": "ALLOW" など）か、kubectl replace を使ってください。
put.gate: >-
  ${params.namespace} の ${params.object} を saved の spec に戻しますか？サービスに到達できる相手が変わります。
  現在の状態が意図的な遮断でない場合だけ承認してください。
setPolicy.title: AuthorizationPolicy を saved の spec に戻す
policyBack.title: AuthorizationPolicy を実行前の spec に戻す
policyOut.title: 復元した AuthorizationPolicy を削除
policyStays.title: AuthorizationPolicy が元に戻されないことを確認
setGateway.title: Gateway を saved の spec に戻す
gatewayBack.title: Gateway を実行前の spec に戻す
gatewayOut.title: 復元した Gateway を削除
gatewayStays.title: Gateway が元に戻されないことを確認
policyStays.status: '${result.same ? "保存した spec と一致しています" : "保存した spec と異なります"}'
gatewayStays.status: '${result.same ? "保存した spec と一致しています" : "保存した spec と異なります"}'
