texts: ja
title: AWS Config の配信チャネルの再作成とレコーダーの開始
parameters.recorder: レコーダー名
parameters.faults: audit-state が示す異常
parameters.bucket: 新しい配信チャネルの配信先
parameters.region: リージョン。空なら対象のリージョン
channel.title: バケット ${params.bucket} への配信チャネルを再作成
channel.undo: 再開した記録は止めません。
record.title: レコーダーを開始
record.undo: 再開した記録は止めません。
