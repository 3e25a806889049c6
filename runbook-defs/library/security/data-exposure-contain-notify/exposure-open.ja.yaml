texts: ja
title: バケットまたはスナップショットはまだ公開されています
parameters.name: 名前または ID
parameters.kind: 対象の種類
parameters.anyway: 常に成立させる
parameters.region: リージョン。空なら対象のリージョン
assert-1.message: ${params.name} はすでに遮断されました。報告が必要な場合があるため、reportOnly=true で再実行してください。
