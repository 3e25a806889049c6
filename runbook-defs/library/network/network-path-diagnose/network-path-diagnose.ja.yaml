texts: ja
title: 接続を遮断しているルールやルートの特定
summary: >-
  接続元・接続先・ポートを指定すると、IPv4 の接続とその応答を、両端のセキュリティグループ・ネットワーク ACL・ルートテーブルに照らして確認します。 遮断しているものと CloudTrail 上の最後の変更を示し、network-path-restore を提案します。両端に遮断箇所がなければ、execute モードでは Reachability Analyzer（有料）でゲートウェイやファイアウォールも調べます。変更用ロールに権限がなければ省略します。ルールは変更しません。IPv6 は手動で確認してください。NetworkPolicy は network-policy-restore に from と to を指定して確認します。
symptoms.1: あるホストから別のホストのポートに届かない
symptoms.2: どのセキュリティグループや ACL が遮断しているか分からない
parameters.source: 接続元のインスタンス・ネットワークインターフェイス・アドレス（Pod のアドレスなど）
parameters.destination: 接続先
parameters.port: 接続先のポート
parameters.protocol: プロトコル
parameters.region: リージョン。空なら対象のリージョン
each.title: 遮断しているものの変更履歴を確認
unexplained.cause: ${steps.path.cause.ja}
unexplained.evidence.0: ${steps.path.more.ja}
unexplained.advice: 直近 7 日間の CloudTrail からは、原因となる変更を読み取れませんでした。この経路が以前は通っていたかを確認してください。
blocked.fix: ${vars.resource} のルールを復元
blocked.cause: ${steps.path.cause.ja}
blocked.evidence.0: '最後の変更: ${vars.change}。'
blocked.evidence.1: ${steps.path.more.ja}
blocked.advice: その変更が意図したものか確認してください。
open.message: '${steps.path.cause.ja}${steps.path.more.ja}${steps.analyzer.asked.orValue(false) ? "Reachability Analyzer でも到達可能です。" : "Reachability Analyzer の結果はありません。利用には execute モードと権限が必要で、両端がこのアカウントとリージョンにある場合に限ります。"}接続先が待ち受けているか、そのファイアウォール、NetworkPolicy（network-policy-restore）を確認してください。'
beyond.cause: 'Reachability Analyzer によると、経路は ${listed(steps.analyzer.blockers.value(), "不明な箇所")} で遮断されています: ${steps.analyzer.why.value()}。'
beyond.evidence.0: '最後の変更: ${listed(max([""] + vars.changes), "読み取れませんでした")}。'
beyond.advice: 意図したものか確認してください。分析結果の全体は、この実行の証跡に保存されています。
