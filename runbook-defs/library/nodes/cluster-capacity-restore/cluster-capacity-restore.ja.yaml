texts: ja
title: クラスターのノード不足の原因特定と拡張
summary: >-
  全 Pod のリクエストをノードの容量と比べ、Karpenter と Cluster Autoscaler の報告を確認します。
  承認後に、NodePool の上限の引き上げ、マネージドノードグループの最大数の引き上げ、またはオートスケーラーのないクラスターでノード 1 台の障害に耐えるだけのノード追加のいずれか 1 つを行い、設定は実行後も残します。
  起動の失敗、参加しないノードや終了しないノード、過大なクォータは手順を添えて引き継ぎます。
symptoms.1: Karpenter がノードを起動しない
symptoms.2: NodePool が上限に達している
symptoms.3: Cluster Autoscaler がノードグループの最大数に達している
symptoms.4: クラスターがオーバーコミットでノード障害に耐えられない
parameters.pool: 拡張してよい NodePool またはノードグループ。空なら上限に達しているもの
parameters.percent: 増加率（%）
why.title: リクエストとノードの容量を比べ、オートスケーラーの状態を確認
finding.fix: ${vars.fix.name} の${vars.what.ja}を ${vars.fix.after} に引き上げ
finding.message: 実行すると ${vars.fix.name} の${vars.what.ja}を ${vars.fix.before} から ${vars.fix.after} に引き上げます。
agrees.message: >-
  EKS では ${vars.fix.name} の希望数は ${steps.group.desired.orValue(0)} 台、最大数は ${steps.group.most.orValue(0)} 台で、クラスターの状態と一致しません。
  すでに拡張中の可能性があります。ノードが増えない場合は asg-scale-recover を使ってください。
before.evidence: 変更前の容量
raise.title: ${vars.fix.name} の${vars.what.ja}を引き上げ
raise.gate: ${vars.fix.name} の${vars.what.ja}を ${vars.fix.before} から ${vars.fix.after} に引き上げますか？ノードが増えると費用も増えます。${steps.why.finding.ja}
limit.title: NodePool を変更
lower.title: 上限を元に戻す（起動済みのノードは残る）
resize.title: ノードグループを変更
resize.undo: グループを縮小すると、PodDisruptionBudget を無視して Pod が終了します。
after.title: 変更が反映され、ノード待ちの Pod が減るまで確認
after.status: ${result.finding.ja}
more.message: ${vars.fix.name} を拡張しましたが、まだ足りません。${steps.after.finding.ja}
done.message: ${vars.fix.name} の${vars.what.ja}を ${vars.fix.after} に引き上げました。ノード待ちの Pod はありません。同じ変更をコードに反映してください。
ofPod.title: Pod が稼働しない原因を診断
words:
  the {0} limit: 上限（{0}）
  the number of nodes: ノード数
  the maximum: 最大数
controlled.message: ${steps.control.where.value().ja}
