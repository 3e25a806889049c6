texts: ja
title: Pod 用の IP アドレスの確保
summary: >-
  クラスターのサブネットの空きアドレスを調べます。承認後に、VPC CNI が 1 時間以上未アタッチのまま残したネットワークインターフェイスを最大 20 個削除します。アドオンに独自の設定がなければ、各ノードの予備をインターフェイス 1 個分から 2 アドレスに減らします。この設定は一時的な措置として追跡されます。サブネットに余裕ができたら戻してください。サブネットや CIDR の追加・プレフィックス委任・Pod 用セキュリティグループの上限は対処を示し、手動で対応します。
symptoms.1: コンテナに IP アドレスを割り当てられない
symptoms.2: サブネットの IP アドレスが枯渇した
symptoms.3: InsufficientFreeAddresses が報告される
symptoms.4: ENI の上限に達した
symptoms.5: 新しい Pod に IP アドレスが付かない
parameters.spare: ノードの予備アドレスも減らす
limits.freeAddresses: 復旧後にサブネットに必要な空きアドレス数
named.message: tasuki.yml で ${target.name} の eks-name を設定してください。
well.message: アドレスが不足しているサブネットはありません（${steps.it.free}）。Pod にアドレスが付かない場合は aws-node のログを確認してください。ノードの Pod 数がインターフェイスの上限を超えているか、プレフィックス用の連続した 16 個の空きがない可能性があります。セキュリティグループ付きの Pod で vpc.amazonaws.com/pod-eni が足りない場合は、ブランチインターフェイス対応のノードを追加してください。
byHand.message: '空きアドレス: ${steps.it.free}。残されたインターフェイスはなく、${!params.spare ? "spare=false が指定されています" : steps.addon.hasValue() ? "CNI は独自の設定です" : "CNI は EKS のアドオンではないか、参照できません"}。CNI に WARM_IP_TARGET を設定するか、VPC に 100.64.0.0/10 の CIDR と kubernetes.io/role/cni タグ付きのサブネットを追加してください。'
finding.fix: Pod 用の IP アドレスを確保
finding.cause: ${target.name} のサブネットの IP アドレスが不足しています。
finding.evidence.0: '空きアドレス: ${steps.it.free}。'
finding.advice: 実行すると、残された ${size(steps.it.leaked)} 個のインターフェイスを削除し、CNI に独自の設定がなければノードの予備アドレスを減らします。応急処置なので、CIDR とサブネットの追加を検討してください。
before.evidence: 枯渇したサブネットのアドレスの使用元
leaked.gate: どこにもアタッチされていない VPC CNI のネットワークインターフェイス ${size(steps.it.leaked)} 個を削除しますか？
delete.title: ${eni} を削除
delete.undo: CNI が必要に応じてインターフェイスを作成します。
trim.title: ノードの予備アドレスを減らす
trim.gate: 各ノードの予備アドレスを 2 個にしますか？全ノードで aws-node が再起動し、Pod の一斉起動は遅くなります。後の復旧を妨げることがあるため、一時的な措置として追跡します。
untrim.title: アドオンの設定を既定に戻す
freed.title: 枯渇していたサブネットに ${limits.freeAddresses} 個の空きがあることを確認
freed.status: '最も空きの少ないサブネットの空きアドレス: ${result.least} 個'
verified.message: 枯渇していた各サブネットに ${steps.freed.least} 個以上の空きアドレスがあります。待機していた Pod が起動したかは未確認です。
