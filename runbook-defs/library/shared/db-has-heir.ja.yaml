texts: ja
title: 遅延のないレプリカが昇格でき、バックアップがあります
parameters.database: データベースの識別子
parameters.isCluster: クラスターの識別子かどうか
parameters.writer: 現在のライターであるべきもの
parameters.heir: 昇格先
parameters.maxLagMillis: 許容する遅延（ミリ秒）
parameters.region: リージョン。空なら対象のリージョン
assert-1.message: すでにフェイルオーバー済みで、現在のライターは ${steps.db.writer} です。この実行は中止してください。
assert-2.message: ${params.database} は処理中（${steps.db.status}）か、保留中の変更があります。
assert-3.message: ${params.heir} は利用可能なレプリカではなくなりました。
assert-4.message: ${params.heir} の遅延は ${steps.db.lagMillis} ms です（負の値は不明）。許容値は ${params.maxLagMillis} ms です。
assert-5.message: ${params.database} の復元可能な最新時刻は ${steps.db.restorable} で、1 時間以上前です。
