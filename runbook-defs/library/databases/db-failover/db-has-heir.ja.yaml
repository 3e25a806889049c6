texts: ja
title: 遅延のないレプリカが昇格でき、バックアップがあります
parameters.database: データベースの識別子
parameters.isCluster: クラスターの識別子かどうか
parameters.writer: 現在のライターであるべきもの
parameters.failoverTarget: 昇格先
parameters.maxLagMillis: 許容する遅延（ミリ秒）
parameters.despite: 許容する状態（unknown-lag、no-backup、pending-change）
parameters.region: リージョン。空なら対象のリージョン
limits.maxBackupAge: 復元できる最新の時刻として許容する古さ
assert-1.message: すでにフェイルオーバー済みで、現在のライターは ${steps.db.writer} です。この実行は中止してください。
assert-2.message: ${params.database} は処理中（${steps.db.status}）です。
assert-3.message: ${params.failoverTarget} は利用可能なレプリカではなくなりました。
assert-4.message: ${params.failoverTarget} の遅延は ${steps.db.lagMillis} ms です。許容値は ${params.maxLagMillis} ms です。
assert-5.message: >-
  ${params.database} には直近 ${limits.maxBackupAge} のバックアップがありません（最新: ${steps.db.restorable}）。
  許容する場合は中止し、despite に no-backup を指定して再実行してください。
assert-6.message: >-
  ${params.failoverTarget} の遅延は不明です。
  ライターがハングするとメトリクスが止まることがあります。
  遅延したレプリカは昇格に時間がかかります。
  許容する場合は中止し、despite に unknown-lag を指定して再実行してください。
assert-7.message: >-
  ${params.database} には保留中の変更があります。
  許容する場合は中止し、despite に pending-change を指定して再実行してください。
