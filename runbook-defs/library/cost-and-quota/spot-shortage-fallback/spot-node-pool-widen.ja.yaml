texts: ja
title: 承認後に Karpenter の NodePool にオンデマンドを許可し、実行を終了
parameters.name: NodePool 名
before.evidence: 変更前の NodePool
finish-1.message: ${params.name} はスポットに限定されていません。上限（limits）と、スポットを指定している Pod を確認してください。
finding.fix: ${params.name} でオンデマンドを許可
finding.cause: ${params.name} はスポットしか起動できません。
finding.advice: 実行すると CPU の上限（${listed(steps.before.cpu, "なし")}）の範囲でオンデマンドも許可します。Pending の Pod と Karpenter のログを確認してください。
allow.title: オンデマンドを許可
allow.gate: >-
  ${params.name} に、スポットを確保できないときのオンデマンド起動を許可しますか？
  CPU の上限は ${listed(steps.before.cpu, "なし")} です。
  費用は 3 倍程度になることがあります。
forbid.title: スポットのみに戻す（オンデマンドのノードは入れ替えられます）
taken.title: 新しい設定で NodePool が Ready になるまで確認
finish-2.message: ${params.name} はオンデマンドを起動できるようになりました。実際の起動は未確認です。Git に反映し、Pending の Pod が配置されることを確認してください。
taken.status: '${result.ready ? "NodePool は Ready です" : "変更後の NodePool はまだ Ready になっていません"}'
controlled.message: ${params.name} は Spot しか起動できません。${steps.control.where.ja}
