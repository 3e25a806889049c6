texts: ja
title: 担当者による隔離のテスト（遮断できていなければ実行を終了）
summary: Tasuki 自身は、侵害が疑われる Pod の中では何も実行しません。
parameters.namespace: Namespace
parameters.pod: Pod の名前
parameters.node: Pod のノード
parameters.secrets: Pod が読める Secret
tested.title: 隔離をテスト
tested.text: >-
  ${params.namespace}/${params.pod} の封じ込めは、テストするまで未完了です。これまで接続できていたアドレスへ、Pod から新しい接続を試してください。
  例: kubectl debug -it -n ${params.namespace} ${params.pod} --image=busybox -- nc -w 3 ADDRESS PORT
  続けて、既存の接続が切れていることを netstat で確認してください。
tested.fields.blocked: 新しい接続は失敗し、既存の接続も切れている
leaks.message: >-
  Pod を隔離しましたが、封じ込めは未完了です: ${steps.tested.blocked.hasValue() ? "テストで通信が確認されました" : "誰もテストしていません"}。
  ${params.node} を compromised-node-isolate で隔離してください。その後 Secret（${listed(params.secrets, "なし")}）をローテーションし、Pod のロールを封じ込めてください。
