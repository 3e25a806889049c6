texts: ja
title: 承認後に稼働中の Pod のメモリ上限をその場で引き上げて終了
summary: テンプレートは変えないため、新しい Pod は元の上限に戻ります。Kubernetes 1.33 では上限をその場で下げられず、取り消しは失敗します。その場合は Pod を削除してください。
parameters.namespace: Namespace
parameters.workload: ワークロードの種類と名前
parameters.container: コンテナの名前
parameters.oldMi: 現在の上限（MiB）
parameters.newMi: 新しい上限（MiB）
parameters.moreMi: 全 Pod のリクエストの増加量（MiB）。0 ならリクエストは変更しない
parameters.steady: 正常な状態を保つべき時間
pods.title: 稼働中の Pod をリサイズ
pods.gate: >-
  ${params.workload} は ${params.oldMi}Mi で強制終了されています。Pod を入れ替えずに、稼働中の Pod を ${params.newMi}Mi にしますか？
  上限と同じ値の request も同様に上げます。新しい Pod は ${params.oldMi}Mi に戻ります。
deployment.title: Deployment の Pod をリサイズ
deploymentUndo.title: Deployment の Pod を元の上限に復元
statefulSet.title: StatefulSet の Pod をリサイズ
statefulSetUndo.title: StatefulSet の Pod を元の上限に復元
daemonSet.title: DaemonSet の Pod をリサイズ
daemonSetUndo.title: DaemonSet の Pod を元の上限に復元
resized.message: >-
  ${params.workload} の Pod は ${params.newMi}Mi で正常です。${steps.harm.summary.ja}新しい Pod は元の上限に戻るため、すぐにマニフェストに反映してください。
