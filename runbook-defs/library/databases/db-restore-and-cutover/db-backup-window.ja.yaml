texts: ja
title: データベースを復元できる期間
parameters.database: 識別子
parameters.kind: 識別子の種類
cluster.evidence: クラスターとそのバックアップ
instance.evidence: インスタンスとそのバックアップ
table.evidence: テーブルのバックアップ
