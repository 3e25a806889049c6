texts: ja
title: スロットリングされる DynamoDB テーブルと逼迫したキャッシュの増強
summary: >-
  承認後に、テーブルまたはインデックスの読み込みか書き込みのキャパシティの倍増、または ElastiCache レプリケーショングループのノードの 1 段階拡大のいずれかを行います。
  設定は残り、費用が増えます。
  ホットキーなど、増強しても効かない場合はその旨を伝えます。
  オンデマンドのテーブル・Memcached・サーバーレス・シャード追加・縮小は手動で対応します。
symptoms.1: DynamoDB がスロットリングされる
symptoms.2: ProvisionedThroughputExceededException が出る
symptoms.3: ElastiCache の Redis・Valkey がメモリ不足になる
symptoms.4: キャッシュのキーが追い出される
parameters.table: DynamoDB のテーブル名
parameters.index: スロットリングされているグローバルセカンダリインデックス
parameters.maxUnits: 設定してよいキャパシティユニットの上限
parameters.cacheNode: または ElastiCache のノード（例 sessions-001）
parameters.alarm: 障害を示す CloudWatch アラーム
parameters.region: リージョン。空なら対象のリージョン
assert-1.message: table か cacheNode のどちらか一方を指定してください。
table.title: テーブルを調べ、承認後にキャパシティを倍増
cache.title: キャッシュを調べ、承認後にノードを拡大
finish-1.message: '${params.table}${params.cacheNode} を増強しました。コードに反映するか、1 日安定したら元に戻してください。${params.alarm == "" ? "容量が足りるかは未確認のため、メトリクスを確認してください。" : ""}'
