texts: ja
title: NotReady が続くノードの交換
summary: >-
  ノードが自然に復旧するか 5 分間待ちます。
  復旧せず、承認が得られたら、cordon とドレインを行い、Auto Scaling グループにインスタンスを交換させ、新しいノードが Ready になるまで待ちます。
  emptyDir などノード上のデータは失われます。
  Karpenter と Auto Mode では、代わりに NodeClaim を削除します。
  Fargate のノードはドレインのみ行い、ハイブリッドノードのマシンは人が交換します。
  稼働中のノードには node-retire を、停止したノードに残ったボリュームには node-volumes-release を使います。
symptoms.1: ノードが NotReady
symptoms.2: ノードに到達できない
symptoms.3: kubelet が状態を報告しない
parameters.node: アラートの対象ノード
parameters.patience: 自然復旧を待つ時間
parameters.steady: 新しいノードが最後に Ready を保つべき時間
fleet.title: クラスターの全ノードを確認
assert-1.message: ${target.name} に ${params.node} というノードはありません。
assert-2.message: ノードの 20 % 超が NotReady です。ノード単体の障害ではありません。ネットワーク、AZ、コントロールプレーンを確認してください。
recovers.title: ${params.node} が自然に復旧するか確認
finish-1.message: ${params.node} は Ready に戻りました。
survey.title: ノードを調査
finding.message: >-
  ${params.node}（${steps.survey.kindInWords.ja}）は ${steps.recovers.readySince} から Ready ではありません:
  ${steps.survey.conditionsInWords.ja}。実行すると ${steps.survey.pods} 個の Pod を退避し、ノードを交換します。今回は何も変更していません。ドレインを妨げるかデータを失う可能性のある
  Pod: ${steps.survey.obstaclesInWords.ja}。kubelet のログはマシンとともに失われるため、先に確認してください。
record.title: ノードの状態を記録
record.evidence: 交換前のノード
other.title: Karpenter、Auto Mode、Fargate、ハイブリッドのノードを交換
replace.title: ${params.node} を交換
replace.gate: ${params.node} をドレインし、インスタンスを交換しますか？
cordon.title: ${params.node} への新しい Pod の配置を停止
drain.title: ${params.node} の Pod を退避
drain.undo: 退避した Pod は別のノードで動きます。
assert-3.message: >-
  ${params.node} に Pod が残っています:
  ${steps.drain.blocked.map(b, b.namespace + "/" + b.pod + " (" + b.reason + ")").join(", ")}
before.title: ${params.node} を交換する前の全ノードを確認
terminate.title: ${params.node} のインスタンスを交換
terminate.undo: インスタンスは戻せません。グループが代わりを起動します。
settled.title: 代わりのノードが Ready になるまで確認
