texts: ja
title: Application がまだ同期されていない
parameters.namespace: Application の Namespace
parameters.application: Application 名
behind.message: ${params.application} は同期済みに戻りました。
