texts: ja
title: Reachability Analyzer で経路を確認
summary: 分析は有料で、終了後に削除します。変更用ロールが必要なため診断では実行できません。
parameters.source: 送信元のインスタンスまたは ENI
parameters.destination: 宛先のインスタンス・ENI・ゲートウェイ
parameters.port: 宛先のポート
parameters.region: リージョン。空なら対象のリージョン
verdict.evidence: 経路の分析結果
path.title: Reachability Analyzer のパスを作成
analysis.title: パスの分析を開始
dropAnalysis.title: 分析を削除
dropPath.title: Reachability Analyzer のパスを削除
verdict.status: '${result.over ? "分析が終了しました" : "分析中です"}'
noVerdict.message: 'この実行による変更は残りますが、分析に失敗したため経路は確認できていません: ${listed(steps.verdict.why.orValue([]).join(" ").trim(), "理由は不明")}'
parameters.protocol: プロトコル
parameters.addresses: インターフェイスに複数のアドレスがある場合の、両端のアドレス
parameters.required: パスを作成できない場合に実行を保留
created.message: Reachability Analyzer でパスを作成できませんでした（${failure.path}）。両端と変更用ロールの権限を確認してください。
