texts: ja
title: データベースのリソース不足の特定とストレージの拡張
summary: >-
  RDS と Aurora 用です。
  直近 3 時間のメトリクス、Performance Insights、RDS のイベントから、ストレージ・接続数・CPU・メモリ・I/O・トランザクション ID の不足やレプリカの遅延を特定します。
  ストレージは承認後に無停止で拡張します。縮小はできません。tasuki.yml にデータベースが宣言されていれば、接続とロックの保持者を示し、db-sessions-end を提案します。そのほかの原因については、実行する SQL 文を示します。
  負荷が移るだけなので、フェイルオーバーはしません。ライターが応答しない場合は db-failover を使ってください。
symptoms.1: RDS のストレージが満杯
symptoms.2: データベースの接続数が多すぎる
symptoms.3: データベースの CPU 使用率が 100 %
symptoms.4: レプリカの遅延が増え続ける
parameters.database: DB インスタンスまたは DB クラスターの識別子
parameters.metric: アラームの原因の CloudWatch メトリクス
parameters.percent: ストレージの増加率（%）。RDS は次の変更を 6 時間拒否することがあります
parameters.region: リージョン。空なら対象のリージョン
db.title: データベースで不足しているリソースを特定
finding.message: 実行するとストレージを ${vars.size.to} GiB に拡張します。
before.evidence: ストレージ拡張前の DB インスタンス
grow.title: ${steps.db.instance} のストレージを拡張
grow.gate: >-
  ${steps.db.instance} のストレージを ${vars.size.from} GiB から ${vars.size.to} GiB に拡張しますか？
  停止はしませんが、縮小はできず、RDS は次の変更を 6 時間拒否することがあります。${steps.db.finding.ja}
grow.undo: RDS のストレージは縮小できません。
grown.title: RDS が新しいサイズを適用するまで確認
grown.status: ${result.size} GiB、ステータスは ${result.status}
free.title: CloudWatch で空き容量を確認
free.status: '${result.found ? fill("空きは {0} GiB", result.gib) : "CloudWatch に値がありません"}'
done.message: ${steps.db.instance} は ${vars.size.to} GiB になり、空きは ${steps.free.gib} GiB です。Terraform や CloudFormation にサイズを反映し、容量が増えた原因を調べてください。
finding.fix: ${steps.db.instance} のストレージを ${vars.size.to} GiB に拡張
