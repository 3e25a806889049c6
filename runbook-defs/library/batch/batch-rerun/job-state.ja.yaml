texts: ja
title: Job とその CronJob、その後の実行の確認
parameters.namespace: Namespace
parameters.job: Job 名
