texts: ja
title: ワークロードの再起動（新しい Pod が失敗したら中止）
summary: >-
  異常な Pod から入れ替えます。稼働中の Pod は、新しい Pod が trial の間 Ready を保ってから入れ替えます。新しい Pod
  が失敗するとステップは失敗し、稼働中の Pod の起動後に変更された ConfigMap を示します。
parameters.namespace: Namespace
parameters.workload: ワークロードの種類と名前
parameters.all: 稼働中の Pod（古い Secret や ConfigMap を保持しているものなど）も入れ替える
parameters.trial: 最初の新しい Pod が Ready を保つべき時間
parameters.downtime: 新しい Pod の起動前に稼働中の Pod が停止することを許容する
deployment.title: Deployment を再起動
deployment.undo: 再起動は取り消せません。
statefulSet.title: StatefulSet を再起動
statefulSet.undo: 再起動は取り消せません。
daemonSet.title: DaemonSet を再起動
daemonSet.undo: 再起動は取り消せません。
