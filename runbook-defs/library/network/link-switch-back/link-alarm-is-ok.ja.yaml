texts: ja
title: 元の回線のアラームが 30 分間 OK である
parameters.alarm: アラーム名。指定しなければ確認を省略
parameters.region: リージョン。空なら対象のリージョン
up.message: アラーム ${params.alarm} は 30 分間続けて OK になっていません。
