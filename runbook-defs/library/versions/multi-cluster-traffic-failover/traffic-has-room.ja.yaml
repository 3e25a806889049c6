texts: ja
title: 移行先の Deployment に十分な Pod がある
parameters.namespace: Namespace
parameters.deployment: Deployment 名
parameters.pods: 必要な Pod 数
enough.message: ${params.deployment} の Pod は ${params.pods} 個中 ${steps.heir.availableReplicas} 個です。オートスケーラーや GitOps が縮小した可能性があります。
