texts: ja
title: 点検結果に該当する診断の開始
summary: 診断は何も変更せず、完了も待ちません。それぞれインシデントに追加され、結果はその記録に残ります。
parameters.incident: インシデントの ID
parameters.api: API サーバーに異常がある
parameters.node: NotReady のノード。なければ空
parameters.pod: クラッシュ中の Pod（NAMESPACE/NAME）。なければ空
api.title: API サーバーの診断
node.title: ${params.node} の診断
pod.title: ${params.pod} の診断
join.title: 診断をインシデントに追加
