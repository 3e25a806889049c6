texts: ja
title: この実行より前の認証情報を IAM が拒否するまで確認
parameters.arn: ユーザーまたはロールの ARN
simulated.status: 'IAM ポリシーシミュレーターの判定: ${listed(result.decisions, "なし")}'
