texts: ja
title: ネットワークに予備回線への静的ルートがまだある
parameters.routeTable: Transit Gateway のルートテーブル
parameters.backup: 引き継いだアタッチメント
parameters.network: ルートの宛先
parameters.region: リージョン。空なら対象のリージョン
unchanged.message: ${params.network} のルートは誰かが変更または削除しました。
