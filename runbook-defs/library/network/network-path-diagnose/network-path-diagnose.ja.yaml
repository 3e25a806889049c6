texts: ja
title: 接続を遮断しているルールやルートの特定
summary: >-
  接続元・接続先・ポートを指定すると、IPv4 の接続とその応答を、両端のセキュリティグループ・ネットワーク ACL・ルートテーブルに照らして確認します。
  遮断しているものと CloudTrail 上の最後の変更を示し、network-path-restore を提案します。変更は行いません。
  NetworkPolicy・ファイアウォール・ゲートウェイから先の経路は確認しません。ゲートウェイには Reachability Analyzer を使ってください。
symptoms.1: あるホストから別のホストのポートに届かない
symptoms.2: どのセキュリティグループや ACL が遮断しているか分からない
parameters.source: 接続元のインスタンス・ネットワークインターフェイス・アドレス（Pod のアドレスなど）
parameters.destination: 接続先
parameters.port: 接続先のポート
parameters.protocol: プロトコル
parameters.region: リージョン。空なら対象のリージョン
each.title: 遮断しているものの変更履歴を確認
open.message: ${steps.path.cause.ja}${steps.path.more.ja}接続先が待ち受けているか、そのファイアウォール、NetworkPolicy（workload-diagnose）を確認してください。
unexplained.cause: ${steps.path.cause.ja}
unexplained.evidence.0: ${steps.path.more.ja}
unexplained.advice: 直近 7 日間の CloudTrail からは、原因となる変更を読み取れませんでした。この経路が以前は通っていたかを確認してください。
blocked.fix: ${vars.resource} のルールを復元
blocked.cause: ${steps.path.cause.ja}
blocked.evidence.0: '最後の変更: ${vars.change}。'
blocked.evidence.1: ${steps.path.more.ja}
blocked.advice: その変更が意図したものか確認してください。
