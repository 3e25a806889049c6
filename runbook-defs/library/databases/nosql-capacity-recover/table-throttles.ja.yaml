texts: ja
title: テーブルまたはインデックスのスロットリングとキャパシティ
parameters.table: テーブル名
parameters.index: グローバルセカンダリインデックス。空ならテーブル
parameters.region: リージョン。空なら対象のリージョン
described.evidence: 変更前のテーブル
assert-1.message: ${params.table} にグローバルセカンダリインデックス ${params.index} はありません。
