texts: ja
title: 承認後に Auto Scaling グループの拡大を抑止
parameters.group: グループ名
parameters.region: リージョン。空なら対象のリージョン
sizes.evidence: 上限変更前のグループ
assert-1.message: ${params.group} は存在しないか、EKS の管理下です。後者ならノードグループの上限を変更してください。
lower.title: ${params.group} の最大数を ${steps.sizes.desired} に変更
lower.gate: >-
  ${params.group} の最大数を ${steps.sizes.most} から現在の ${steps.sizes.desired} に下げますか？
  この確認の後に増えた分は終了されます。
raise.title: グループの最大台数を元に戻す
capped.status: 'グループの最大サイズ: ${listed(result.most.map(n, string(n)), "なし")}'
