texts: ja
title: 証跡かレコーダーに異常が残っています
parameters.trail: audit-state と同じ
parameters.recorder: audit-state と同じ
parameters.bucket: audit-state と同じ
parameters.baseline: audit-state と同じ
parameters.region: リージョン。空なら対象のリージョン
assert-1.message: 記録は再開されています。誰が止めたかは引き続き調査してください。
