texts: ja
title: アップグレードの対象と阻害要因を確認
parameters.version: 目標の Kubernetes バージョン
parameters.subnets: コントロールプレーンのサブネット
limits.freeAddresses: コントロールプレーンの各サブネットに必要な空き IP の数
limits.kubeletSkew: アップグレード後に kubelet が遅れていてもよいマイナーバージョンの数
insights.evidence: EKS のアップグレードインサイト
words:
  "{0} has fewer than {1} free addresses": "{0} の空き IP が {1} 未満"
  kubelet {0} is too old: kubelet {0} が古すぎる
  PodDisruptionBudget {0} allows no eviction: PodDisruptionBudget {0} が退避を許可しない
  "{0} {1} has no version that fits": "{0} {1} に対応バージョンがない"
