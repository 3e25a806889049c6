texts: ja
title: アプリケーションから書き込めるまで確認
summary: プローブ用テーブルに 1 行挿入してロールバックします。ホストは tasuki.yml の probes で許可してください。
parameters.engine: RDS でのエンジン名。PostgreSQL と MySQL のみ確認
parameters.host: エンドポイント
parameters.port: ポート
parameters.schema: プローブ用テーブルのあるデータベース
parameters.login: ユーザーとパスワード
postgres.status: '${result.ok ? "書き込みに成功しました" : "書き込みに失敗しています: " + result.error}'
mysql.status: '${result.ok ? "書き込みに成功しました" : "書き込みに失敗しています: " + result.error}'
