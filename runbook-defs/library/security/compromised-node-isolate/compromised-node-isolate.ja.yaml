texts: ja
title: 侵害が疑われるノードの隔離
summary: 承認後に、ノードを cordon し、インスタンスの終了を防ぎ、ボリュームのスナップショットを取得し、Auto Scaling グループから外して（代わりが起動します）、ネットワークから切り離します。NAT ゲートウェイなどを通る既存の接続は残るため、続けて担当者にネットワーク ACL での切断を依頼します。フォレンジックのため稼働は続けます。Pod は drain せず、約 5 分後に Kubernetes が同じイメージで別のノードに起動します。切り戻しでは、担当者の指示を受けてネットワークを戻します。メモリの取得・ノードの IAM ロール・独自のセキュリティグループを持つ Pod・インスタンスの終了は手動で対応します。スポットインスタンスは回収される可能性があります。
symptoms.1: EC2 ノードが C&C サーバーと通信している
symptoms.2: ワーカーノードでマルウェアを検知した
symptoms.3: カーネルモジュールが注入された
symptoms.4: ノードが侵害された
parameters.node: ノード名またはインスタンス ID
parameters.memory: ネットワーク遮断の前に、担当者によるメモリ取得を待つ
parameters.lockDays: スナップショットを削除できなくする日数
done.message: ${vars.id} はすでに隔離されています。
pods.evidence: 侵害が疑われるノードの Pod
notOurs.message: ${steps.it.node} では Tasuki 自身が動いています。鍵は盗まれたものとして扱い、手動で隔離してください。
finding.fix: ${vars.id} を隔離
finding.cause: ${vars.id} は侵害されている可能性があります。
finding.evidence.0: ${vars.id} はノード ${steps.it.node} で、Pod は ${steps.pods.count} 個です。
finding.advice: '実行するとスナップショットを取得して隔離します。侵入者はこれらの Pod の Secret（Namespace: ${listed(steps.pods.namespaces, "なし")}）とノードのロール（${listed(steps.it.instance.profile, "なし")}）を使えます。正規の作業でなかったかを確認してください。'
contain.gate: ${steps.it.node}（${vars.id}）をネットワークから切り離しますか？${steps.pods.count} 個の Pod は Disruption Budget にかかわらず応答しなくなり、ボリュームはアタッチされたままです。Auto Scaling グループからは外れ、元には戻せません。スナップショットは ${params.lockDays} 日間ロックされます。memory を指定した場合、メモリの取得が終わるまでネットワークは遮断されません。NAT ゲートウェイ、Network Load Balancer、PrivateLink を通る既存の接続は切断されません。隔離の後、ネットワーク ACL での拒否を依頼します。
cordon.title: ノードを cordon
keep.title: インスタンスの終了保護を有効化
unkeep.title: 終了保護を解除
disks.title: ボリュームのスナップショットを取得
detach.title: インスタンスをグループから外す
detach.undo: グループは代わりを起動済みです。このインスタンスは手動で drain して終了してください。
capture.undo: 取得したメモリは証跡として残ります。
isolate.title: インスタンスを隔離し、直接の接続を切断
alone.title: 全インターフェイスが遮断用グループだけであることを確認
contained.message: '${vars.id} を隔離し、通信が止まったことを担当者が確認しました。まもなく NotReady になりますが、node-replace は承認しないでください。認証情報は外部から使えるままです。ロールには compromised-identity-contain を使い、Pod の Secret をローテーションしてください（Namespace: ${listed(steps.pods.namespaces, "なし")}）。'
alone.status: 'ほかのセキュリティグループが付いたインターフェイス: ${result.open} 個'
alone.give-up: EC2 に ${vars.id} のインターフェイスがありません。終了されていないか確認してください。
autoMode.message: >-
  ${steps.it.node} は隔離していません。${vars.id} は EKS Auto Mode が管理しているため、このアカウントからネットワークやディスクを変更できません。
  cordon したうえで compromised-workload-quarantine で Pod を隔離し（Namespace: ${listed(steps.pods.namespaces, "なし")}）、
  node-retire で削除する前に AWS サポートへ証跡の保全を依頼してください。
