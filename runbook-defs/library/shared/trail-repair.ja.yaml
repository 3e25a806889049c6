texts: ja
title: 証跡を再作成または修正して記録を開始
parameters.trail: 証跡の名前または ARN
parameters.faults: audit-state が出力した異常
parameters.bucket: 正しい配信先。空なら変更しない
parameters.region: リージョン。空なら対象のリージョン
create.title: 証跡を再作成（以前のプレフィックス・KMS キー・データイベントは含まない）
create.undo: 再開した記録は止めません。
correct.title: 証跡の設定を修正
correct.undo: 記録の範囲は狭めません。
start.title: 証跡の記録を開始
start.undo: 再開した記録は止めません。
