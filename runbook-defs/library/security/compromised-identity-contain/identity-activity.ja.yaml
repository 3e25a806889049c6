texts: ja
title: ID の操作履歴を保全
summary: 指定リージョンと、IAM のイベントが記録される us-east-1 で、最新 300 件の管理イベントを参照します。
parameters.key: このアクセスキーの呼び出しに限定。空でも可
parameters.arn: キーがなければ、このユーザーの呼び出しかこのロールの引き受けを参照
parameters.since: 開始時刻
parameters.region: リージョン。空なら対象のリージョン
calls.evidence: ${region} での ${vars.filter[1]} の呼び出し
