texts: ja
title: 削除・変更されたネットワークルールの復元
summary: >-
  セキュリティグループ・ネットワーク ACL・ルートテーブルの 1 つを、正常時の AWS Config の記録と比較します。
  失われたルールを復元してから、ACL に追加された拒否ルールを削除します。
  ルールごとに承認を求め、却下されると先に変更したルートと ACL エントリを切り戻します。
  復元済みのセキュリティグループのルールは、担当者が指示した場合にだけ取り消します。
  その他の追加ルールは残します。
  between を指定すると、最後に承認なしで Reachability Analyzer（有料）を実行します。
  原因リソースの特定には network-path-diagnose を使います。NetworkPolicy には network-policy-restore を使います。
symptoms.1: 変更後に接続がタイムアウトする
symptoms.2: セキュリティグループのルールが消えた
symptoms.3: ルートがない
symptoms.4: ネットワーク ACL で遮断される
parameters.resource: グループ・ACL・ルートテーブルの ID
parameters.goodAt: 通信できていた最近の時刻
parameters.only: この文字列（ポートなど）を含むルールに限定
parameters.region: リージョン。空なら対象のリージョン
parameters.port: 最後の確認に使う TCP ポート
parameters.between: Reachability Analyzer で確認する送信元と宛先（インスタンスまたは ENI）
limits.maxAge: 復元する状態として許容する古さ
limits.maxRules: 1 回の実行で復元するルール数の上限
assert-1.message: ${params.goodAt} は過去 ${limits.maxAge} 以内ではありません。
assert-2.message: between には送信元と宛先の両方を指定してください。
assert-3.message: >-
  AWS Config を参照できないか、${params.goodAt} 時点の ${params.resource} の記録がありません。
  CloudTrail を基に手動で復元してください。
  直近の変更: ${steps.changes.inWords.ja}。
finish-1.message: >-
  ${params.resource} で ${params.goodAt} 以降に失われたルールはありません。
  追加されたルール: ${steps.drift.addedInWords.ja}。経路の反対側、ゲートウェイ、NetworkPolicy（network-policy-restore）を確認してください。
assert-4.message: >-
  ${params.resource} で失われたルール: ${steps.drift.lostInWords.ja}。
  インターネットに開放できるのは 80 と 443 だけのため、「${vars.wideOpen.join(", ")}」は復元しません。
  only で他のルールを選んでください。
finding.message: >-
  ${params.goodAt} 以降に ${params.resource} で失われたルール: ${steps.drift.lostInWords.ja}。追加されたルール: ${steps.drift.addedInWords.ja}。
  実行すると失われたルールを復元し、追加された拒否ルールを削除します。
  意図した変更かどうか確認してください。直近の変更: ${steps.changes.inWords.ja}。
assert-5.message: ${size(vars.rules)} 件の差分があります。1 回に復元できるのは ${limits.maxRules} 件までです。only で絞り込んでください。
record.evidence: ${params.resource} の変更者と変更内容
restored.message: ${params.resource} に差分が残っています。設定を戻す自動処理がないか確認してください。
finish-2.message: 'ルールは復元しましたが、経路は不通のままです: ${steps.analyzer.why.orValue('''')}'
finish-3.message: '${params.resource} のルールを復元しました。IaC で管理している場合は、次の適用で消えないようコードも修正してください。切れた接続を保持したままのクライアントは再起動してください。${!params.host.hasValue() ? "接続はテストしていません。" : ""}'
connects.status: '${result.ok ? "接続に成功しました" : "接続できません: " + result.error}'
finding.fix: ${params.resource} のルールを復元
finding.cause: ${params.resource} のネットワークルールが変更され、${params.goodAt} には許可されていた通信を遮断しています。
finding.evidence.0: '失われたルール: ${steps.drift.lostInWords.ja}。'
finding.evidence.1: '追加されたルール: ${steps.drift.addedInWords.ja}。'
finding.evidence.2: '直近の変更: ${steps.changes.inWords.ja}。'
finding.advice: 意図した変更かどうか確認してください。
parameters.host: 最後に worker（from を指定した場合はその Pod）から接続できるべきホスト
parameters.from: 変更の前後に Pod から host への接続をテストするワークロード（Deployment/api など）
parameters.cluster: そのワークロードのクラスター
parameters.namespace: その Namespace
caller.message: Pod からテストするには cluster と host が必要です。
earlier.title: 変更前に接続をテスト
later.title: 変更後に接続をテスト
stillBlocked.message: ルールは復元しました。${steps.later.summary.value().ja}他の遮断箇所を network-path-diagnose で確認してください。
fromPod.message: '${params.resource} のルールを復元しました。変更前: ${steps.earlier.summary.value().ja}現在: ${steps.later.summary.value().ja}ルールをコードで管理している場合は、コードも修正してください。'
