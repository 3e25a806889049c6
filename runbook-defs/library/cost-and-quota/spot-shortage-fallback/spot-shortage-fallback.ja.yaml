texts: ja
title: スポット不足時のオンデマンドへの一時切り替え
summary: >-
  承認後に、Auto Scaling グループを 12 時間だけオンデマンドで起動する設定にし、その後スポットに戻します。
  起動済みのオンデマンドは入れ替わるまで残ります。
  Karpenter はスポットを優先するため、NodePool にはオンデマンドを恒久的に許可します。
  マネージドノードグループ・タイプやゾーンの追加・キャパシティ予約は手動で対応します。
symptoms.1: スポットのキャパシティがない
symptoms.2: スポットインスタンスが中断され補充されない
symptoms.3: Karpenter がキャパシティ不足を報告する
temporary: '${params.nodePool.hasValue() ? "" : "Auto Scaling グループでスポットの代わりにオンデマンドを使用"}'
parameters.group: Auto Scaling グループ名
parameters.keepFor: オンデマンドで起動する期間
parameters.maxMissing: 不足がこの数を超えたら中止
parameters.nodePool: または Karpenter の NodePool
parameters.cluster: NodePool があるクラスター
parameters.region: リージョン。空なら対象のリージョン
assert-1.message: group か、nodePool と cluster の組のどちらかを指定してください。
pool.title: 承認後に NodePool にオンデマンドを許可して終了
finish-1.message: ${params.group} は希望する台数を満たしています。
finish-2.message: >-
  ${params.group} は ${vars.missing} 不足しています。
  直近の起動エラーは「${listed(steps.launch.error, "なし")}」です。
  ${steps.group.nodeGroup != "" ? "EKS はノードグループのキャパシティタイプを変更できません。
  オンデマンドのノードグループを拡大または追加してください" : "スポットが原因でないか、スポットを含む混合インスタンスポリシーがありません。
  asg-scale-recover を実行してください"}。
finding.message: >-
  ${params.group} はスポット不足のため ${steps.group.desired} のうち ${vars.missing} が不足しています（${steps.launch.error}）。
  実行するとオンデマンドの比率を一時的に ${steps.group.onDemand} % から 100 % にします。
  再発を減らすため、インスタンスタイプとゾーンを増やせないか確認してください。
assert-2.message: ${params.group} は ${vars.missing} 不足しています。オンデマンドの費用を許容できる場合は maxMissing を上げてください。
fallBack.title: 一時的にオンデマンドで起動
fallBack.gate: >-
  ${params.group} を ${params.keepFor.getHours()} 時間オンデマンドのみで起動しますか？
  現在 ${vars.missing} 不足しており、最大 ${steps.group.most} まで増えます。
  費用はスポットの 3 倍程度になることがあります。
onDemand.title: オンデマンドの比率を 100 % に変更
onDemand.undo: 実行の終わり方にかかわらず比率は元に戻ります。
spotAgain.title: スポットでの起動に戻す
finish-3.message: ${params.group} はスポットでの起動に戻りました。オンデマンドを早く入れ替えるにはインスタンスの更新を実行してください。
finding.fix: ${params.group} を一時的にオンデマンドで起動
finding.harm: ${params.group} は希望容量 ${steps.group.desired} のうち ${vars.missing} が不足しています。
finding.cause: Auto Scaling グループ ${params.group} に必要なスポットインスタンスが AWS で不足しています。
finding.evidence.0: ${steps.launch.error}
finding.advice: 再発を減らすため、インスタンスタイプとゾーンを増やせないか確認してください。
