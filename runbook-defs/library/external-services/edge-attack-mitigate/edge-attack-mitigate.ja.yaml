texts: ja
title: サイトに大量アクセスする IP アドレスの遮断
summary: AWS WAF の Web ACL を通過するリクエストのうち、大きな割合を占める IPv4 アドレスを特定します。 承認後に IP セットへ 1 日だけ追加し、その後削除します。5 分後も WAF を通過している場合は直ちに削除し、「封じ込めは未完了」で終了します。 Web ACL にはその IP セットをブロックするルールが必要で、ルール自体は変更しません。 多数のアドレスからの攻撃・レート制限・チャレンジ・Shield・オリジンの増強は手動で対応します。
symptoms.1: DDoS 攻撃を受けている
symptoms.2: 少数の IP アドレスから大量のリクエストが来る
symptoms.3: ボットやスクレイパーでサイトが過負荷になる
temporary: IP セット ${params.ipSet} によるアドレスの遮断
parameters.webAcl: Web ACL 名。空なら唯一の Web ACL
parameters.scope: スコープ。CLOUDFRONT はリージョン us-east-1 が必要
parameters.ipSet: ルールでブロックしている IP セット
parameters.share: 遮断の対象とするリクエストの割合（%）
parameters.spare: 遮断しないアドレス（取引先など）
parameters.keepFor: 遮断する期間
parameters.alarm: 障害を示す CloudWatch アラーム
parameters.region: リージョン。空なら対象のリージョン
finish-1.message: >-
  ${steps.traffic.name} を通過したサンプル ${steps.traffic.sampled} 件に、${params.share} % かつ 20 件以上を占める遮断可能なアドレスはありません。
  アクセスの多いパスは ${listed(steps.traffic.paths, "特になし")} です。
  多数のアドレスにはレート制限かチャレンジを、まず Count で追加してください。
  Shield Advanced を契約していれば対応チームに連絡してください。
finish-2.message: >-
  ${vars.sources.join(", ")} がそれぞれ ${params.share} % 以上を占めますが、${steps.traffic.name} に IP セット ${params.ipSet} をブロックするルールがありません。
  IP セット（IPv4）と最優先のブロックルールを作成して再実行してください。
finding.message: >-
  ${vars.sources.join(", ")} がそれぞれ、${steps.traffic.name} を通過するリクエストの ${params.share} % 以上を占めます。
  アクセスの多いパスは ${listed(steps.traffic.paths, "特になし")} です。
  実行すると ${params.keepFor.getHours()} 時間遮断します。
  アドレスの持ち主を確認し、取引先・CDN・携帯キャリアは spare に指定してください。
before.evidence: 変更前の IP セット
assert-1.message: これらのアドレスはすでに ${params.ipSet} にあります。まだ通過する場合は、先に評価されるルールが許可しています。
mitigate.title: アドレスを一時的に遮断
mitigate.gate: >-
  ${params.ipSet} を使うすべての場所で ${vars.added.join(", ")} を ${params.keepFor.getHours()} 時間遮断しますか？
  同じアドレスを使う正規の利用者も遮断されます。
  ルールが Count の場合は遮断されません。
add.title: ${params.ipSet} に追加
add.undo: 実行の終わり方にかかわらず削除されます。
inSet.status: '${result.all ? "IP セットに追加されました" : "IP セットにまだないアドレスがあります"}'
passes.message: 攻撃の封じ込めは未完了です。${steps.traffic.name} は ${steps.effect.allowed.join(", ")} をまだ通しているため、アドレスを ${params.ipSet} から削除します。この IP セットのルールを Block にして最優先にし、再実行してください。
unverified.message: ${vars.added.join(", ")} を ${params.ipSet} に追加し、削除しました。WAF のサンプルを参照できなかったため、封じ込めは未完了として扱ってください。メトリクス AllowedRequests と BlockedRequests を確認してください。
over.message: ${vars.added.join(", ")} の遮断を終了しました。変更後の WAF のサンプルに、これらのアドレスから通過したリクエストはありませんでした。ほかのアドレスからの通信は未確認です。レート制限ルールがあれば、次回は自動で防げます。
finding.fix: ${vars.sources.join(", ")} を ${params.keepFor.getHours()} 時間遮断
finding.cause: ${vars.sources.join(", ")} がそれぞれ、${steps.traffic.name} を通過するリクエストの ${params.share} % 以上を占めます。
finding.evidence.0: 'アクセスの多いパス: ${listed(steps.traffic.paths, "特になし")}。'
finding.advice: アドレスの持ち主を確認し、取引先・CDN・携帯キャリアは spare に指定してください。
