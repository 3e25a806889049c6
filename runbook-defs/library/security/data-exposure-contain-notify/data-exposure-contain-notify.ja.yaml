texts: ja
title: 公開されたデータの遮断と外部への報告
summary: >-
  S3 バケットと EBS・RDS・Aurora のスナップショット用です。
  現在の公開設定を保全し、2 名の承認後にパブリックアクセスを遮断します。
  取り消しても再公開はしません。
  第三者のアクセスが拒否されることは担当者がテストします。
  その後、含まれていたデータを確認し、必要になりうる報告と期限を示して、報告の完了を待ちます。
  要否は法務が判断し、報告は担当者が行います。
  特定アカウントへの共有・パブリックなデータベース・閲覧者の調査は手動で対応します。
symptoms.1: バケットやスナップショットが公開されている
symptoms.2: 顧客の個人情報が漏えいした
symptoms.3: 情報漏えいを当局へ報告する必要がある
parameters.name: バケット名またはスナップショットの ID
parameters.kind: 対象の種類
parameters.reportOnly: 公開されていなくても報告の確認に進む
parameters.knownAt: 発覚した時刻。省略時は実行の開始時刻
parameters.region: リージョン。空なら対象のリージョン
finish-1.message: ${params.name} は公開されていません。過去に公開されていた場合や別の方法で持ち出された場合は、reportOnly=true で再実行してください。
finding.fix: '${params.name} ${steps.access.open ? "の公開を遮断" : "に関する報告を管理"}'
finding.message: >-
  ${params.name} は${steps.access.open ? "誰でも読める状態で、実行すると遮断します" : "公開されていません"}。
  その後、必要な報告を確認します。
  直近 90 日の変更: ${listed(steps.changes.changes, steps.changes.inWords.ja)}。
  内容を確認し、アクセスログを保全してください。
  認証情報を使った持ち出しなら compromised-identity-contain を実行してください。
close.title: パブリックアクセスを遮断
close.gate: ${params.name} のパブリックアクセスを遮断しますか？そこから配信している Web サイトは止まります。取り消しても再公開はしません。
contents.text: ${params.name} で第三者が読めた可能性のあるデータは何ですか？法務に相談し、不明な場合は「はい」にしてください。
contents.fields.japan: 日本の個人情報保護法の個人データ
contents.fields.europe: GDPR の個人データ
contents.fields.cards: カード会員データ
contents.fields.basis: 判断の根拠と件数
reported.text: >-
  第一報を提出するか、法務から不要の判断を得てください。
  ${steps.contents.cards ? "【アクワイアラーとカードブランド】直ちに" : ""}${steps.contents.europe ? "【GDPR の監督機関】" + string(vars.known + duration("72h")) + " まで" : ""}${steps.contents.japan ? "【個人情報保護委員会の速報】" + lastDay(vars.known, 3, "Asia/Tokyo") + " まで（日本時間。遅くともその 2 日後）" : ""}
reported.fields.proof: 確認できるチケットか URL
reported.checklist.0: 各報告を提出したか、理由を付けて不要と判断した
reported.checklist.1: 本人と契約先への通知方法を決めた
finish-2.message: '${params.name} は非公開です（${steps.access.open ? "第三者としてのテストで拒否を確認" : "AWS の設定上。この実行では何も封じ込めていません"}）。特定のアカウントからのアクセスと、コピーの有無は未確認です。 ${steps.contents.by} の判断は「${steps.contents.basis}」です。 ${steps.contents.japan ? "確報の期限は " + vars.usual + "（日本時間。不正目的の場合は " + vars.attacked + "）で、この実行からは通知しません" : ""}'
leaks.message: '${params.name} のパブリックアクセスは無効にしましたが、封じ込めは未完了です: ${steps.outside.answered.orValue(false) ? "テストで第三者が取得できました" : "誰もテストしていません"}。CloudFront・アクセスポイント・ほかのアカウント経由のアクセスを遮断し、第三者としてテストしてください。 ${steps.contents.japan ? "確報の期限は " + vars.usual + "（日本時間。不正目的の場合は " + vars.attacked + "）で、この実行からは通知しません" : ""}'
