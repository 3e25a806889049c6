texts: ja
title: 同じ名前のワークロードがある Namespace の検索
parameters.workload: "例: Service/api"
asPod.title: ${params.workload} を検索
asService.title: ${params.workload} を検索
asDeployment.title: ${params.workload} を検索
