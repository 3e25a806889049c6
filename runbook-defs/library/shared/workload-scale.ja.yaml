texts: ja
title: Deployment または StatefulSet のスケール
parameters.namespace: Namespace
parameters.workload: ワークロードの種類と名前
parameters.from: 現在あるべきレプリカ数（切り戻し先）
parameters.to: 変更後のレプリカ数
deployment.title: Deployment を ${params.to} 個にスケール
deploymentUndo.title: Deployment のレプリカ数を戻す
statefulSet.title: StatefulSet を ${params.to} 個にスケール
statefulSetUndo.title: StatefulSet のレプリカ数を戻す
