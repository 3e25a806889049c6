texts: ja
title: バケットのバージョニングは有効なままです
parameters.bucket: バケット名
assert-1.message: ${params.bucket} のバージョニングが停止されました。実行者を止め、有効に戻して再実行してください。
