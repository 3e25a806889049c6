texts: ja
title: 漏えいしたシークレット・TLS 秘密鍵の交換
summary: >-
  CloudTrail に記録があればシークレットの読み取り履歴を保全し、承認後に Secrets Manager でローテーションするか、cert-manager で新しい鍵の証明書を発行します。 ローテーション未設定のシークレットは担当者が値を更新します。 その後、指定の Deployment を再起動し、担当者が古い値を無効にするまで待ちます。 値は履歴に残らず、古い値に戻すこともありません。 IAM アクセスキーは compromised-identity-contain を使います。 syncedTo を指定すると、External Secrets で新しい値を同期し、その Secret の利用元だけを再起動します。その他の Kubernetes Secret には kubernetes-secret-rotate を使います。 変更用ロールには、ローテーション関数への lambda:InvokeFunction を別途付与してください。
symptoms.1: パスワードや API トークンを GitHub に push した
symptoms.2: シークレットが漏えいしローテーションが必要
symptoms.3: 証明書の秘密鍵が盗まれた
parameters.secret: Secrets Manager の名前または ARN
parameters.certificate: または cert-manager の Certificate 名
parameters.cluster: 証明書と Deployment があるクラスター
parameters.namespace: その名前空間
parameters.restart: 起動時にだけ値を読む Deployment
parameters.region: リージョン。空なら対象のリージョン
finish-1.message: 検出結果のログインなどから漏えいしたものを特定し、secret か certificate の一方を指定してください。
consumers.title: 古い値を持つ Deployment を再起動
consumers.gate: >-
  ${params.namespace} の ${params.restart.join(", ")} を順に再起動しますか？
  オペレーターがシークレットをクラスターへ同期している場合は、同期の完了後に承認してください。
restart.title: ${name} を再起動
restart.undo: 再起動は取り消せません。
revoked.fields.proof: 確認できるチケットか URL（値は書かない）
revoked.checklist.0: 古い値が拒否されることを確認した
revoked.checklist.1: 古い値で開始されたセッションを切断した
finish-2.message: >-
  ${params.secret}${params.certificate} を交換し、${steps.revoked.by} が古い値を失効させました（${steps.revoked.proof}）。
  悪用の有無を調べ、漏えい経路をふさいでください。
revoked.text: ${params.secret}${params.certificate} は更新されましたが、漏えいした値はまだ有効かもしれません。 発行元でトークンや証明書を失効させてください。 交代ユーザー方式のローテーションでは古いパスワードが残るため、もう一度ローテーションし、利用側も改めて再起動してください。${vars.restarted.ja}
assert-1.message: 証明書・Deployment・syncedTo を指定する場合は cluster も必要です。
parameters.syncedTo: External Secrets が値を同期する Kubernetes Secret
follows.message: ${params.namespace}/${params.syncedTo.value()} を更新する ExternalSecret がないため、利用元は無効になる値を使い続けてしまいます。
