texts: ja
title: 関数のエラーかスロットリングが続いています
parameters.name: 関数名
parameters.alias: このエイリアスに限定。空ならすべて
parameters.percent: 平常時のエラー率（%）
parameters.region: リージョン。空なら対象のリージョン
assert-1.message: ${params.name} のエラーは直近 10 分間、平常の範囲内です。
