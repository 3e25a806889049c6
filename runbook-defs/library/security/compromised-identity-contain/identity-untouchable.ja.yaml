texts: ja
title: 封じ込めてはならない ID ではありません
parameters.arn: ユーザーまたはロールの ARN
assert-1.message: ${params.arn} はアカウント ${steps.caller.account} のものではありません。
assert-2.message: ${params.arn} は AWS が管理する ID か、アカウントの復旧に必要な ID です。
assert-3.message: ${params.arn} は Tasuki 自身が使用しています。
