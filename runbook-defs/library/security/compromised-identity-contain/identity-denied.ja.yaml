texts: ja
title: この実行より前の認証情報を IAM が拒否するまで確認
parameters.arn: ユーザーまたはロールの ARN
