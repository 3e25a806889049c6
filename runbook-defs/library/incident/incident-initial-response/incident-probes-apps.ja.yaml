texts: ja
title: リリース、メッシュ、ジョブ、アドオンの簡易点検
parameters.category: 14 の領域のいずれか、または all
parameters.service: 疑わしいサービス
parameters.namespace: その Namespace
deployments.title: ロールアウトが完了していないリリース
mesh.title: メッシュ内でエラー率が最も高いサービス
jobs.title: 1 日以内に失敗した Job
eks.title: EKS から見たクラスターの状態
addons.title: アドオンの一覧
addon.title: アドオン ${name} の状態
limits.meshErrorPercent: メッシュ内のサービスを検出対象とするエラー率（%）
each.title: アドオンの状態
