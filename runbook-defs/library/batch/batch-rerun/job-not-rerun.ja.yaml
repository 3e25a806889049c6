texts: ja
title: Job が未成功・未再実行で、同じ CronJob の別の Job も動いていない
parameters.namespace: Namespace
parameters.job: Job 名
open.message: ${params.job} は成功したか再実行済みか、同じ CronJob の別の Job が実行中です。
