texts: ja
title: クラスターとデータベースの簡易点検
summary: 各点検の制限時間は 1 分です。失敗しても止まらず、点検できなかった項目として表示します。
parameters.category: all、cluster、node、pod、network、storage、database のいずれか
api.title: API サーバーの状態
nodes.title: NotReady のノード
pods.title: クラッシュ中・待機中の Pod
network.title: DNS とネットワークプラグインの状態
claims.title: 未バインドの PVC
databases.title: 利用できないデータベース
