texts: ja
title: 関数の稼働バージョンと上限値を確認
parameters.name: 関数名
parameters.alias: エイリアス。空なら唯一のエイリアス
parameters.region: リージョン。空なら対象のリージョン
limits.maxReleaseAge: toVersion の指定なしで切り戻すリリースの古さの上限
limits.memoryFullPercent: 使い切っているとみなすメモリ使用率（%）
aliases.evidence: 変更前のエイリアス
assert-1.message: >-
  障害中のエイリアスを alias に指定してください。関数のエイリアス: ${listed(steps.aliases.names, "なし")}。
settings.evidence: 変更前の設定
used.title: 呼び出しのメモリ使用量を確認
