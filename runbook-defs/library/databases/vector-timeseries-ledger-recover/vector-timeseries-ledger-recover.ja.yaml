texts: ja
title: ベクトルストア・時系列データベースの復旧
summary: >-
  承認後に、容量が逼迫した OpenSearch ドメインのディスクを 1.5 倍にするか、Bedrock ナレッジベースのドキュメントを再同期します。
  どちらも元に戻しません。
  Timestream for InfluxDB は状態の報告のみ行います。
  提供が終了した QLDB と新規受付を終えた Timestream for LiveAnalytics には移行先を案内します。
  red のインデックス・スナップショット・OpenSearch Serverless の容量・回答の品質は手動で対応します。
symptoms.1: OpenSearch が red になる、または書き込みを拒否する
symptoms.2: Bedrock ナレッジベースやベクトル検索で文書が見つからない
symptoms.3: Timestream や InfluxDB の障害
symptoms.4: QLDB の台帳にアクセスできない
parameters.name: ドメイン名。その他は ID
parameters.store: 対象の種類
parameters.alarm: 障害を示す CloudWatch アラーム
parameters.region: リージョン。空なら対象のリージョン
finish-1.message: >-
  QLDB は 2025-07-31 に終了し、残るのは S3 にエクスポートしたジャーナルだけです。
  それを保全してください（削除されたファイルは s3-object-recover で復元できます）。
  Aurora PostgreSQL の監査テーブルか、DynamoDB とストリームへ移行してください。
finish-2.message: >-
  Timestream for LiveAnalytics は 2025-06-20 に新規受付を終了しました。
  拒否されたレコードとメモリストアの保持期間を確認し、必要なら AWS Backup から復元して、Timestream for InfluxDB への移行を計画してください。
finish-3.message: >-
  ${steps.influx.name} は ${steps.influx.status} です（${steps.influx.dbInstanceType}、${steps.influx.allocatedStorage} GiB、${steps.influx.deploymentType}）。
  ディスク・メモリ・系列数を確認し、再起動・拡張・復元は手動で行ってください。
finish-4.message: ${params.name} への変更が完了しました。リクエストはテストしていません。書き込みと、答えの分かっている検索を試してください。
