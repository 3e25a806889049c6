texts: ja
title: 連携先は応答しており、他の再送は動いていません
parameters.arn: デッドレターキューの ARN
parameters.url: 連携先のヘルスチェック URL
up.message: 連携先が再び失敗しています。応答が戻ってから再試行してください。
alone.message: デッドレターはすでに再送中です。終了を待ってください。
