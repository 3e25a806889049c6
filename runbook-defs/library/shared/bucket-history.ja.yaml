texts: ja
title: バケットが旧バージョンを保持するかとその期間
parameters.bucket: バケット名
assert-1.message: ${params.bucket} のライフサイクルルールを取得できません（${failure.lifecycle}）。
