texts: ja
title: インスタンスはまだチェックに失敗しているか、ホストが廃止予定です
parameters.instance: インスタンス ID
parameters.region: リージョン。空なら対象のリージョン
assert-1.message: ${params.instance} は ${steps.checks.phase} で、失敗しているチェックはもうありません。
