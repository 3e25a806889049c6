texts: ja
title: データベースの SQL 文を確認
summary: tasuki.yml に宣言されたデータベースを観測します。遅い SQL 文が繰り返されている場合は、その検出内容で実行を終了します。読み取れない場合、実行は続行します。
parameters.namespace: データベースを使う Namespace
watch.title: 遅い SQL 文とフルスキャンを調べる
slow.cause: ${vars.db.summary.ja}
slow.evidence.0: ${vars.db.evidence.ja}
slow.advice: EXPLAIN で実行計画を調べ、検索条件に合うインデックスがあるか確認してください。
words:
  The statements of the database could not be read.: データベースの SQL 文を読み取れませんでした。
