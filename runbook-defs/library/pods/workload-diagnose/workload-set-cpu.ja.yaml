texts: ja
title: コンテナの CPU 上限の変更（Pod は入れ替わります）
parameters.namespace: Namespace
parameters.workload: ワークロードの種類と名前
parameters.container: コンテナの名前
parameters.limit: 新しい上限
parameters.from: 現在のリビジョン。取り消すとここに戻る
parameters.trial: 稼働中の Pod を入れ替える前に、新しい Pod が Ready を保つべき時間
deployment.title: Deployment の CPU 上限を変更
statefulSet.title: StatefulSet の CPU 上限を変更
daemonSet.title: DaemonSet の CPU 上限を変更
deploymentUndo.title: Deployment を実行前のリビジョンに復元
statefulSetUndo.title: StatefulSet を実行前のリビジョンに復元
daemonSetUndo.title: DaemonSet を実行前のリビジョンに復元
