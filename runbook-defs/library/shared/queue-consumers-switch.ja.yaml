texts: ja
title: キューの Lambda コンシューマーを 1 つずつ停止・再開
parameters.mappings: イベントソースマッピングの UUID
parameters.enabled: 有効にするかどうか
