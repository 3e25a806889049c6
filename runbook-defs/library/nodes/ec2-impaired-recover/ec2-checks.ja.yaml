texts: ja
title: インスタンスのステータスチェックを取得
parameters.instance: インスタンス ID
parameters.region: リージョン。空なら対象のリージョン
