texts: ja
title: ワークロードの再起動
parameters.namespace: Namespace
parameters.workload: ワークロードの種類と名前
deployment.title: Deployment を再起動
deployment.undo: 再起動は取り消せません。
statefulSet.title: StatefulSet を再起動
statefulSet.undo: 再起動は取り消せません。
daemonSet.title: DaemonSet を再起動
daemonSet.undo: 再起動は取り消せません。
