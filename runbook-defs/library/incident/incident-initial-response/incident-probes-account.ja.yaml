texts: ja
title: データベース、監査証跡、脅威、アラームの簡易点検
parameters.category: 14 の領域のいずれか、または all
databases.title: 利用できないデータベース
alarms.title: 発報中の CloudWatch アラーム
trails.title: 証跡の一覧
trail.title: ${arn} の配信状況
recorders.title: AWS Config の記録状況
detectors.title: GuardDuty の有効化状況
threats.title: 1 日以内の GuardDuty の重大な検出結果
eachTrail.title: 証跡の配信状況
