texts: ja
title: ワークロードのテンプレートの値を 1 つ置換
summary: その後 Kubernetes が Pod を入れ替えます。変更時も切り戻し時も、他の人が設定した値は上書きしません。
parameters.namespace: その Namespace
parameters.workload: その種類と名前
parameters.field: JSON Pointer
parameters.from: 現在の値
parameters.to: 新しい値
deployment.title: Deployment を変更
statefulSet.title: StatefulSet を変更
daemonSet.title: DaemonSet を変更
