texts: ja
title: Git から障害の原因がなくなったら一時停止を終える実行を開始
parameters.namespace: Application の Namespace
parameters.application: Application の名前
parameters.revision: 一時停止した時点のリビジョン
parameters.object: クラスター上で修正するオブジェクト
parameters.fix: Git での修正内容（git.trace が返す JSON）。なければ空
parameters.steady: 1m 未満なら、Git を 1 分ごとではなく 5 秒ごとに確認する
restore.title: プルリクエストを作成し、Git から障害の原因がなくなったら自動同期を再開
