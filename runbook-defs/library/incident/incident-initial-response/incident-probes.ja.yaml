texts: ja
title: クラスターとアカウントの簡易点検
summary: 各点検の制限時間は 1 分です。失敗しても止まらず、点検できなかった項目として表示します。検出内容には、診断に使うランブックとそのパラメーターが付きます。
parameters.category: 14 の領域のいずれか、または all
parameters.service: 疑わしいサービス
parameters.workload: 障害の対象
parameters.namespace: その Namespace
parameters.url: 外形監視が失敗している URL またはアドレス
backend.title: URL の先にある Service を特定
why.title: 原因を診断
api.title: API サーバーの状態
nodes.title: NotReady のノード
pods.title: クラッシュ中・待機中の Pod
network.title: DNS とネットワークプラグインの状態
claims.title: 未バインドの PVC
limits.widePercent: NotReady のノードが 2 台以上でこの割合（%）を超えると、インシデントを SEV2 以上にする
apps.title: リリース、メッシュ、ジョブ、アドオンの点検
account.title: アカウントの点検
