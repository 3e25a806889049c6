texts: ja
title: 承認後にセキュリティグループのルールを復元
parameters.group: グループの ID
parameters.rule: aws.ec2.rule-drift が出力した行
parameters.change: 直近の変更。承認者に表示
parameters.region: リージョン。空なら対象のリージョン
inbound.title: ${params.rule} を許可
inbound.gate: '${params.group} で「${params.rule}」を再び許可しますか？直近の変更: ${params.change}。'
outbound.title: ${params.rule} を許可
outbound.gate: '${params.group} で「${params.rule}」を再び許可しますか？直近の変更: ${params.change}。'
