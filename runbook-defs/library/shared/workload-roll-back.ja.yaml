texts: ja
title: ワークロードの以前のリビジョンへの切り戻し
parameters.namespace: Namespace
parameters.workload: ワークロードの種類と名前
parameters.from: 現在のリビジョン。取り消すとここに戻る
parameters.to: 戻し先のリビジョン
deployment.title: Deployment を切り戻し
statefulSet.title: StatefulSet を切り戻し
daemonSet.title: DaemonSet を切り戻し
