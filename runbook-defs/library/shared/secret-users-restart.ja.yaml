texts: ja
title: 承認後に Secret を使うワークロードだけを再起動して確認
summary: Secret を読み取れる場合は、先に値が変わるのを待ちます。
parameters.namespace: その Namespace
parameters.secret: その名前
parameters.old: ローテーション前のフィンガープリント。読み取れなかった場合は空
parameters.steady: 新しい Pod が正常であり続けるべき時間
parameters.downtime: 新しい Pod の起動前に稼働中の Pod が止まることを許容
renewed.title: Secret の値が変わったことを確認
renewed.status: '${result.fingerprint in ["", params.old] ? "新しい値はまだ確認できません" : "新しい値になっています"}'
each.title: 利用元を再起動
each.gate: 新しい ${params.secret} を読み込ませるため、${params.namespace} の ${steps.users.workloads.join(", ")} を順に再起動しますか？ 新しい Pod が失敗した時点で中止します。
words:
  'Restarted and healthy: {0}. Left for you to restart: {1}.': '再起動して正常を確認: {0}。手動での再起動が必要: {1}。'
  none: なし
  ' That the value has changed was not checked.': 値が変わったことは確認していません。
