texts: ja
title: 承認後にワークロードの参照先を別の DynamoDB テーブルに変更
summary: DynamoDB はテーブル名を変更できないため、テーブルを指す環境変数を変更します。ConfigMap を切り戻した後は、その利用元を手動で再起動してください。
parameters.namespace: ワークロードの Namespace
parameters.variable: テーブル名を持つ環境変数
parameters.from: 現在のテーブル
parameters.to: 新しいテーブル
byHand.message: '${params.to} は準備できましたが、切り替えは行っていません。${params.variable} を手動で変更してください。値が ${params.from} の箇所: ${listed(steps.named.places.map(p, p.object), "なし")}。Tasuki が変更できない箇所: ${listed(steps.named.others, "なし")}。'
lasting.title: コントローラーが切り替えを元に戻さないことを確認
point.title: ${params.to} に切り替え
point.gate: '${params.namespace} の ${params.variable} を ${params.from} から ${params.to} に変更しますか？ Pod が入れ替わるワークロード: ${listed(steps.named.workloads, "なし")}。復元時点以降の書き込みと、その他のクライアントは古いテーブルに残ります。'
maps.title: ConfigMap を変更
configMap.title: ${place.object} を変更
templates.title: 値を直接持つワークロードを変更
users.title: 各ワークロードの Pod を入れ替え
