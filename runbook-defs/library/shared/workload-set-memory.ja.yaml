texts: ja
title: コンテナのメモリの変更（Pod は入れ替わります）
parameters.namespace: Namespace
parameters.workload: ワークロードの種類と名前
parameters.container: コンテナの名前
parameters.limit: 新しい上限
parameters.request: 新しいリクエスト。空なら変更しない
parameters.from: 現在のリビジョン。取り消すとここに戻る
parameters.trial: 稼働中の Pod を入れ替える前に、新しい Pod が Ready を保つべき時間
deployment.title: Deployment のメモリを変更
statefulSet.title: StatefulSet のメモリを変更
daemonSet.title: DaemonSet のメモリを変更
deploymentUndo.title: Deployment を実行前のリビジョンに復元
statefulSetUndo.title: StatefulSet を実行前のリビジョンに復元
daemonSetUndo.title: DaemonSet を実行前のリビジョンに復元
