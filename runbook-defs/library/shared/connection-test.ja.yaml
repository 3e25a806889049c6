texts: ja
title: Pod から接続をテスト
summary: 承認後、稼働中の Pod にコンテナを追加して TCP で接続します。tasuki.yml の pods に、debug を有効にしたイメージ netcheck が必要です。設定がない場合、却下された場合、テストを実行できない場合は、tested を false にして先へ進みます。
parameters.namespace: 呼び出し元の Namespace
parameters.from: 呼び出し元のワークロードまたは Pod の種類と名前
parameters.to: HOST:PORT。空ならクラスターの API と DNS
parameters.await: 数秒間待つ結果（open か closed）。空なら 1 回だけ試行
origin.title: Pod を選択
connect.title: ${params.from} からの接続をテスト（省略可）
words:
  '{0} connects to {1}.': '{0} から {1} に接続できます。'
  '{0} cannot connect to {1}.': '{0} から {1} に接続できません。'
  No connection was tested from {0}; that needs a running pod, and a working image netcheck in tasuki.yml.: '{0} からの接続はテストしていません。テストには稼働中の Pod と、tasuki.yml の正しいイメージ netcheck が必要です。'
