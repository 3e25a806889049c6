texts: ja
title: 承認を得てオブジェクトのフィールドを設定
summary: 値が候補にすぎない場合は、先にフォームで確認します。変更も切り戻しも、その間に他者が設定した値は上書きしません。切り戻しでは Pod を再起動しません。
parameters.namespace: Namespace。対象が Namespace なら空
parameters.object: 種類と名前
parameters.field: JSON Pointer
parameters.from: 現在の値（JSON）。未設定なら空
parameters.to: 設定する値（JSON）。削除するなら空
parameters.known: 候補ではなく、以前の値である
parameters.workload: 変更後に新しい Pod が必要なワークロード。なければ空
parameters.refused: Pod の作成が拒否されていたため、入れ替えは不要
parameters.trial: 新しい Pod が Ready を保つべき時間
parameters.downtime: 新しい Pod の起動前に稼働中の Pod が停止することを許容する
form.text: ${params.object} の ${params.field} に設定する値は候補であり、記録された以前の値ではありません。確認し、必要なら修正してください。
form.fields.value: 設定する値（JSON）
selected.title: リクエストの送り先になる Pod を取得
put.gate: >-
  ${vars.labels != "" ? "" + params.object + " のリクエストを " + vars.labels + " の Pod に送りますか？" :
  "" + params.object + " の " + params.field + " を " + listed(params.from, "未設定") + " から " + listed(vars.to, "未設定") + " に変更しますか？"}${vars.restart ?
  "その後、次の Pod を再起動します: " + params.workload + "。" : ""}${vars.labels == "" ? "" : "このラベルを持つ Ready の Pod の数: " +
  steps.selected.ready.optMap(n, string(n)).orValue("不明") + "。すべてのリクエストが一斉に切り替わる点にリスクがあります。"}
configMap.title: ConfigMap を変更
deployment.title: Deployment を変更
horizontalPodAutoscaler.title: HorizontalPodAutoscaler を変更
ingress.title: Ingress を変更
label.title: Namespace を変更
networkPolicy.title: NetworkPolicy を変更
resourceQuota.title: ResourceQuota を変更
role.title: Role を変更
service.title: Service を変更
statefulSet.title: StatefulSet を変更
wakeDeployment.title: Deployment に Pod の作成を再試行させる
wakeDeployment.undo: このアノテーションは動作に影響しません。
wakeStatefulSet.title: StatefulSet に Pod の作成を再試行させる
wakeStatefulSet.undo: このアノテーションは動作に影響しません。
control.title: 変更を元に戻すコントローラーがないことを確認
controlled.message: ${params.object} の ${params.field} は変更していません。${steps.control.where.value().ja}
form.title: 設定する値を確認
put.title: ${params.object} を変更
restart.title: ${params.workload} を再起動
