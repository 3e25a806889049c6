texts: ja
title: クラスターにメモリの余裕があります
parameters.limitMi: コンテナの新しい上限（MiB）
parameters.moreMi: 全 Pod のリクエストの増加量（MiB）
onNode.message: ${params.limitMi}Mi は最大のノード（${max(steps.nodes.sizes)}Mi）の 60 % を超えます。先に大きいノードを追加してください。
inCluster.message: リクエストの合計がクラスターのメモリの 90 % を超えます。先にノードを追加してください。
