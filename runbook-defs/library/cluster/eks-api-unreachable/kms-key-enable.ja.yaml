texts: ja
title: KMS キーを再び使用可能にする
parameters.key: キーの ARN
parameters.keyState: Disabled または PendingDeletion
rescue.title: キーの削除予定を取り消し
rescue.undo: キーを削除すると暗号化されたデータが失われます。
enable.title: キーを有効化
enable.undo: キーを無効にすると障害が再発します。
enabled.status: 'キーの状態: ${result.keyMetadata.keyState}'
