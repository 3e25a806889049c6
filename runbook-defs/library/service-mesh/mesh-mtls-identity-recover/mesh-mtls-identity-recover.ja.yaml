texts: ja
title: メッシュ内の mTLS の復旧
summary: Istio では、承認後に、mTLS 必須の Namespace 宛ての TLS を無効にしている DestinationRule を修正します。relaxFor を指定すると、その Namespace で一時的に平文を許可します。Istio と Linkerd では、メッシュ自体の証明書の期限を調べます。発行者の更新は cluster-certificate-renew、古いプロキシは mesh-traffic-recover で対応します。ルート証明書のローテーションと、個別のワークロードやポートの設定は手動で対応します。AWS App Mesh は 2026 年 9 月に終了したため対象外です。
symptoms.1: mTLS のハンドシェイクに失敗する
symptoms.2: PeerAuthentication を STRICT にしたら接続がリセットされる
symptoms.3: Envoy で証明書の検証に失敗する
symptoms.4: トラストアンカーの期限切れ
temporary: '${params.relaxFor.hasValue() ? "Namespace で相互 TLS の代わりに平文を許可" : ""}'
parameters.namespace: 到達できないサーバー側の Namespace
parameters.root: Istio のルート Namespace
parameters.relaxFor: 平文を許可する時間
limits.expiryHours: ルートや発行者の証明書を失効間近とみなす残り時間（時間）
ends.title: メッシュの証明書が最初に失効するまでの時間
expires.message: メッシュのルートまたは発行者の証明書は残り ${int(steps.ends.value.orValue(0.0))} 時間です。cert-manager の発行者は cluster-certificate-renew で更新します。ルートは、新しいものを信頼リストに追加、全プロキシを再起動、新しいルートから発行、最後に古いものを削除の順です。失効済みなら両方を同時に置き換え、すべて再起動してください。
well.message: ${params.namespace} にポリシーと矛盾する DestinationRule はありません。STRICT で呼び出し元にサイドカーがない場合は、導入までの間 relaxFor を指定してください。それ以外はノードの時刻、呼び出し元の Namespace のルール、istioctl proxy-config secret や linkerd check --proxy を確認してください。
finding.fix: ${params.namespace} の mTLS を復旧
finding.message: '${params.namespace} は mTLS 必須です。呼び出し元に平文を送らせているルール: ${listed(steps.it.conflicts, "なし")}。実行するとこれらを ISTIO_MUTUAL にし、relaxFor の指定時のみ平文を許可します。誰がポリシーやルールを変更したか確認してください。'
before.evidence: 変更前の Namespace のポリシー
conflicts.gate: ${steps.it.conflicts.join(", ")} で呼び出し元に mTLS を使わせますか？サイドカーのないサーバーは応答できなくなります。
mutual.title: ${rule} を ISTIO_MUTUAL に設定
plain.title: ${rule} を DISABLE に戻す
stays.title: ルールが元に戻されないことを確認
mended.message: >-
  ${params.namespace} は mTLS 必須で、矛盾するルールはありません。${steps.harm.summary.ja}修正したルールを Git に反映してください。
stays.status: '${result.plain ? "TLS を無効にするルールが再びあります" : "TLS を無効にするルールはありません"}'
