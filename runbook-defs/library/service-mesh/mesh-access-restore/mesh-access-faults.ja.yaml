texts: ja
title: Namespace へのリクエストを妨げている Istio 設定の調査
summary: Gateway の不備は、Kiali が KIA0302・KIA1102 として表示するものです。
parameters.namespace: サーバー側の Namespace
parameters.recent: この時間内に書き込まれたポリシーを原因の候補とする
