texts: ja
title: アップグレードの対象と阻害要因を確認
parameters.version: 目標の Kubernetes バージョン
parameters.subnets: コントロールプレーンのサブネット
insights.evidence: EKS のアップグレードインサイト
