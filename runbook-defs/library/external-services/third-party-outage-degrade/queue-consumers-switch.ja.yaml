texts: ja
title: キューの Lambda コンシューマーを 1 つずつ停止・再開
parameters.mappings: イベントソースマッピングの UUID
parameters.enabled: 有効にするかどうか
switch.title: コンシューマーの有効・無効を切り替え
enable.title: コンシューマーを再び有効化
switched.status: 'コンシューマーの状態: ${result.phase}'
