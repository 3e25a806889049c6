texts: ja
title: エラーやスロットリングが続く API Gateway ステージの復旧
summary: >-
  REST API と HTTP API 用です。
  承認後に、カナリアへの振り分け停止、直近 1 日のデプロイの切り戻し、上限に達したレート制限の倍増のいずれか 1 つを行い、設定は実行後も残します。
  その後、実際のリクエストを監視します。
  HTTP API の切り戻しでは自動デプロイを無効にします。再び有効にするのは担当者です。
  WebSocket API・クイック作成のステージ・ルートごとの制限・バックエンド・オーソライザー・使用量プラン・証明書は手動で対応します。
symptoms.1: API Gateway が 500・502・504 を返す
symptoms.2: ステージのデプロイ後に API がエラーになる
symptoms.3: クライアントに 429 Too Many Requests が返る
parameters.api: REST API・HTTP API の名前または ID
parameters.stage: 障害中のステージ。空なら唯一のステージ
parameters.toDeployment: 正常と分かっているデプロイの ID
parameters.normal: 平常時のエラー率（%）
parameters.steady: 最後に正常を保つべき時間
parameters.alarm: 障害を示す CloudWatch アラーム
parameters.region: リージョン。空なら対象のリージョン
limits.rateLimitPercent: レート制限に達したとみなす割合（%）
finish-1.message: >-
  ${params.api}/${steps.api.stage} の 5xx は ${int(steps.api.failing)} %、4xx は ${int(steps.api.refused)} % で、適用できる対処はありません。
  5xx ならバックエンド（lambda-failure-recover）と VPC リンクを確認するか、toDeployment を指定してください。
  自動で選ぶのは、ステージが 1 つでデプロイ直後の場合だけです。
  4xx ならオーソライザー・使用量プラン・WAF を確認してください。
finding.message: >-
  ${params.api}/${steps.api.stage} の 5xx は ${int(steps.api.failing)} %、4xx は ${int(steps.api.refused)} %、リクエストは最大で毎秒 ${int(steps.api.rate)} 件です。
  実行すると${vars.what.ja}を ${vars.remedy[1]} から ${vars.remedy[2]} に変更します。
  アクセスログとバックエンドを確認してください。
change.title: ${vars.what.ja}を変更
change.gate: >-
  ${params.api}/${steps.api.stage} の${vars.what.ja}を ${vars.remedy[1]} から ${vars.remedy[2]} に変更しますか？
  ${vars.fails ? "新しいデプロイにしかないルートは使えなくなります" : "バックエンドの負荷は最大 2 倍になります"}。
changeBack.title: 元の値に戻す
answers.title: 変更後のリクエストが成功するまで確認
finish-2.message: '${params.api}/${steps.api.stage} は復旧しました。次のデプロイで戻らないよう、変更をコードに反映してください。${vars.fails && steps.api.autoDeploy ? "その後、自動デプロイを再び有効にしてください。" : ""}'
answers.status: '${result.points.exists(p, p.at > vars.since) ? string(double(int(result.value * 1000.0)) / 10.0) + " % のリクエストが失敗" : "変更後のデータは CloudWatch にまだありません"}'
finding.fix: ${params.api}/${steps.api.stage} の${vars.what.ja}を ${vars.remedy[2]} に変更
finding.harm: API ${params.api}/${steps.api.stage} は、リクエストの ${int(steps.api.failing)} % に 5xx、${int(steps.api.refused)} % に 4xx を返しています。
finding.cause: '${params.api}/${steps.api.stage} の${!vars.fails ? "レート制限" : steps.api.canary > 0.0 ? "カナリアリリース" : "最新のデプロイ"}が原因とみられます。'
finding.evidence.0: リクエストは最大で毎秒 ${int(steps.api.rate)} 件です。
finding.advice: アクセスログとバックエンドを確認してください。
managed.message: ${params.api}/${steps.api.stage} はクイック作成のステージのため、AWS が変更を受け付けません。API の統合を修正してください。
changeHttp.gate: >-
  ${params.api}/${steps.api.stage} の${vars.what.ja}を ${vars.remedy[1]} から ${vars.remedy[2]} に変更しますか？
  ${vars.fails ? "新しいデプロイにしかないルートは使えなくなり、自動デプロイは行われません" : "バックエンドの負荷は最大 2 倍になります"}。
words:
  the percentage for the canary: カナリアへの振り分け率
  the deployment: デプロイ
  the limit of requests a second: 毎秒のリクエスト上限
