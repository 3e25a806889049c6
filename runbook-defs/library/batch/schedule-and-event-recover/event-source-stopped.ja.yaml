texts: ja
title: まだ誰も再開していません
parameters.name: 名前または ARN
parameters.kind: 対象の種類
parameters.bus: イベントバスまたはグループ
parameters.anyway: 常に成立させる
parameters.region: リージョン。空なら対象のリージョン
assert-1.message: ${params.name} はすでに ${steps.source.status} です。
