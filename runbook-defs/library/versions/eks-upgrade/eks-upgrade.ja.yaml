texts: ja
title: EKS クラスターを 1 マイナーバージョン更新
summary: >-
  阻害要因を確認し、取得済みのバックアップを指定しない場合は Velero で取得してから、コントロールプレーン、更新が必要なアドオン、マネージドノードグループの順に更新します。 各段階で承認を求め、強制ドレインと切り戻しは行いません。 同じバージョンで再実行すると続きから進みます。 nodegroups を指定しなければ、続いて Karpenter の古いノードを最大 30 台入れ替え、Fargate 上のワークロードを最大 30 件再起動します。AMI を固定したノードや独自 AMI のノード、Fargate 上の Job と保護対象のワークロードは手動で対応します。コントロールプレーンの更新に失敗すると、実行を終了してサポートケースを作成します。アドオンやノードグループの失敗では実行を保留し、担当者が終了した時点でケースを作成します。切り戻しは eks-upgrade-rollback を参照してください。 正常性を確認するのは Deployment だけで、StatefulSet と DaemonSet は確認しません。
symptoms.1: Kubernetes のサポート終了が近い
symptoms.2: ノードがコントロールプレーンより古い
symptoms.3: アップグレードの時期が来た
parameters.version: 更新先のバージョン。省略すると、診断では次のマイナーバージョンを調べる
parameters.backup: 取得済みバックアップの名前。承認者に表示
parameters.velero: または Velero の Namespace。指定するとバックアップを取得
parameters.nodegroups: 更新するノードグループと順序。省略するとすべて
parameters.soak: ノード更新前にワークロードが正常を保つべき時間
assert-1.message: tasuki.yml で ${target.name} の eks-name を設定してください。
cluster.evidence: アップグレード前のクラスター
assert-2.message: >-
  ${target.name} は ${steps.cluster.version} のため、次は ${steps.cluster.next} です。
  ${vars.version} には更新できません。
before.title: 更新前から停止している Deployment を確認
finding.message: >-
  ${target.name} は ${steps.cluster.version} です。
  ${vars.version} への阻害要因: ${listed(vars.reported + steps.audit.obstaclesInWords.ja, "なし")}。
  阻害要因がなければ、コントロールプレーン、アドオン（${listed(vars.addons, "対象なし")}）、ノードグループ（${listed(vars.groups, "対象なし")}）を更新します。
  EKS の警告: ${listed(steps.audit.warnings, "なし")}。EKS が AMI を提供しないグループ: ${listed(steps.audit.groupsByHand, "なし")}。
  独自に導入したコントローラーを確認してください。
  停止中の Deployment: ${listed(vars.down, "なし")}。
assert-3.message: 更新するには version と、取得済みの backup または velero の Namespace を指定してください。
assert-4.message: '先に阻害要因を解消してください: ${(vars.reported + steps.audit.obstaclesInWords.ja).join(", ")}。'
controlPlane.title: コントロールプレーンを ${vars.version} に更新
controlPlane.gate: >-
  ${target.name} を ${steps.cluster.version} から ${vars.version} に更新しますか？
  バックアップ: ${steps.fresh.name.orValue(params.backup)}。
  EKS の警告: ${listed(steps.audit.warnings, "なし")}。
  StatefulSet、DaemonSet、この実行の前から停止している Deployment（${listed(vars.down, "なし")}）は確認の対象外です。
controlPlane.undo: 7 日以内で EKS のチェックに通れば、手動でロールバックできます。先にノードを戻します。
addons.title: アドオンを更新
addons.gate: >-
  ${vars.addons} に更新しますか？クラスター内で変更した設定は保持します。
  StatefulSet、DaemonSet、この実行の前から停止している Deployment（${listed(vars.down, "なし")}）は確認の対象外です。
update.title: ${addon.name} を ${addon.to} に更新
update.undo: 旧バージョンは新しいコントロールプレーンに適合しません。
soak.title: Pod の過半数を失う Deployment が増えないことを確認
replace.title: ${group} のノードを入れ替え
replace.gate: >-
  ${group} の全ノードをドレインし、${vars.version} に入れ替えますか？
  StatefulSet、DaemonSet、この実行の前から停止している Deployment（${listed(vars.down, "なし")}）は確認の対象外です。
replace.undo: 旧ノードは戻せません。
recovered.title: 新しいノードで Deployment が稼働するまで確認
left.title: 目標のバージョンでないノードを確認
finish-1.message: >-
  ${target.name} は ${vars.version} になりました。
  手動で入れ替えるノードは残り ${steps.left.count} 台です。${vars.byHand.ja}
  StatefulSet、DaemonSet、この実行の前から停止している Deployment（${listed(vars.down, "なし")}）は確認の対象外です。
  コントロールプレーンは更新から 7 日以内なら 1 バージョン戻せます。
  条件は、クラスターが ACTIVE で、ノードとアドオンが旧バージョンに適合し、ロールバックのインサイトに問題がないことです。
  旧バージョンはサポート期間内に限られ、延長サポート中ならアップグレードポリシー EXTENDED が必要です。
named.message: >-
  nodegroups に指定できるマネージドノードグループ: ${steps.audit.allGroups.join(", ")}。
soak.status: 'Pod の半数超を失った Deployment: ${listed(result.down, "なし")}'
recovered.status: 'Pod の半数超を失った Deployment: ${listed(result.down, "なし")}'
parameters.karpenterWait: Karpenter による自動の入れ替えを待つ時間
parameters.supportCase: 更新に失敗したら AWS サポートのケースを作成
