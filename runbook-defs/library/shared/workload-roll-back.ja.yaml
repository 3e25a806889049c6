texts: ja
title: ワークロードの以前のリビジョンへの切り戻し
parameters.namespace: Namespace
parameters.workload: ワークロードの種類と名前
parameters.from: 現在のリビジョン。取り消すとここに戻る
parameters.to: 戻し先のリビジョン
parameters.trial: 稼働中の Pod を入れ替える前に、新しい Pod が Ready を保つべき時間
deployment.title: Deployment を切り戻し
statefulSet.title: StatefulSet を切り戻し
daemonSet.title: DaemonSet を切り戻し
deploymentUndo.title: Deployment を実行前のリビジョンに復元
statefulSetUndo.title: StatefulSet を実行前のリビジョンに復元
daemonSetUndo.title: DaemonSet を実行前のリビジョンに復元
