texts: ja
title: Deployment があり、レプリカを持つはずです
parameters.namespace: Namespace
parameters.name: Deployment の名前
assert-1.message: ${params.namespace}/${params.name} はレプリカ数 0 にスケールされています。
