texts: ja
title: 修復したノードから out-of-service の taint を外す
summary: >-
  ノードが 30 分間 Ready であれば、node-taint-track が開始します。
  ノードにボリュームがアタッチされていなければ、2 名の承認後に node-volumes-release の taint を外します。ほかの taint は残します。
  承認中にノードの taint が変わった場合は何も変更しません。Pod は戻らず、cordon も解除しません。
symptoms.1: 修復後も out-of-service の taint が残っている
parameters.node: taint を付けたノード
parameters.steady: ノードが Ready であり続けているべき時間
before.title: ノードの taint を確認
before.evidence: taint を外す前のノード
over.message: ${params.node} には node-volumes-release が設定する taint がありません。
finding.message: ${params.node} は out-of-service です。安定して Ready で、ボリュームがアタッチされていなければ、実行時に taint を外します。
untaint.title: ${params.node} から out-of-service の taint を外す
untaint.gate: ${params.node} は再び Ready になり、ボリュームはアタッチされていません。out-of-service の taint を外して、Pod を再び実行できるようにしますか？
remove.undo: 稼働中のノードにこの taint を付けると、使用中のボリュームがデタッチされます。代わりにノードを cordon してください。
serves.title: ノードが taint なしで Ready であることを確認
serves.status: '${result.tainted ? "ノードにはまだ taint があります" : "ノードは Ready ではありません"}'
restored.message: ${params.node} は Ready で、out-of-service ではなくなりました。
request.title: 承認を依頼（最長 6 日間）
remove.title: ${params.node} から out-of-service の taint を外す
