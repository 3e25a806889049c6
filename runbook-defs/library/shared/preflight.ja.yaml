texts: ja
title: 周辺の状況を確認
summary: AWS Health、発火中のアラート、変更凍結を読み取ります。読み取れないものがあっても続行します。
parameters.service: AWS Health でのサービス名（RDS など）
health.title: AWS が ${params.service} の障害を報告しているか確認
alerts.title: 発火中のアラートを確認
freeze.title: 変更が凍結されているか確認
