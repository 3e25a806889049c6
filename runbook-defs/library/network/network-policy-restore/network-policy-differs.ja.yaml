texts: ja
title: NetworkPolicy はまだあるべき状態ではありません
parameters.namespace: Namespace
parameters.policy: network-policy-state と同じ
parameters.saved: network-policy-state と同じ
parameters.recent: network-policy-state と同じ
still.message: ${params.namespace} のポリシーはすでに修正されています。
