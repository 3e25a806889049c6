texts: ja
title: 関数の稼働バージョンと上限値を確認
parameters.name: 関数名
parameters.alias: エイリアス。空なら唯一のエイリアス
parameters.region: リージョン。空なら対象のリージョン
aliases.evidence: 変更前のエイリアス
assert-1.message: '[${steps.aliases.names.join(", ")}] のうち障害中のものを alias に指定してください。'
settings.evidence: 変更前の設定
