texts: ja
title: 直近 10 分の関数のエラー率とスロットリングを確認
parameters.name: 関数名
parameters.alias: このエイリアスに限定。空ならすべて
parameters.region: リージョン。空なら対象のリージョン
