texts: ja
title: データベースとそのバックアップはまだ存在します
parameters.database: 識別子
parameters.kind: 識別子の種類
assert-1.message: ${params.database} のバックアップが無効にされました。スナップショットを確認してください。
