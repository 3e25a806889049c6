texts: ja
title: EKS クラスターの API の復旧
summary: >-
  変更は AWS の API だけで行います。
  承認後に、KMS キーの有効化、指定ネットワークの許可、ロールへの 1 時間の管理者権限付与、指定した AZ からのワークロードのトラフィックの退避を行います。キーとネットワークの変更は残ります。
  それ以外の原因では承認なしで AWS サポートにケースを起票します。
  過負荷とサブネット削除は手動で対応します。admission-webhook-bypass、network-path-restore、multi-cluster-traffic-failover も参照してください。
symptoms.1: kubectl がタイムアウトする
symptoms.2: API サーバーが応答しない
symptoms.3: クラスターから締め出された
temporary: '${params.rescueRole.hasValue() ? "復旧用ロールへの管理者権限の付与" : ""}'
parameters.networks: パブリックエンドポイントに到達すべきネットワーク
parameters.rescueRole: 誰も認証できない場合に管理者にするロール
parameters.rescueFor: そのロールに権限を付与する時間
parameters.awayFrom: 障害のある AZ の ID（apne1-az1 など）
parameters.shiftHours: その AZ からトラフィックを退避する時間数
parameters.steady: 最後に API が正常を保つべき時間
assert-1.message: tasuki.yml で ${target.name} の eks-name を設定してください。
assert-2.message: ネットワークは /16（IPv6 は /48）より広くできません。
finish-1.message: >-
  API は Tasuki に応答し、EKS も問題を報告していません。
  許可中のパブリックネットワーク: ${listed(steps.api.admitted, "なし")}。
  締め出されている場合は networks か rescueRole を指定してください。
  それ以外は Webhook・APIService・高負荷なクライアントを、KubeletDown の場合は Prometheus からノードへの到達性を確認してください。
findingKey.fix: ${target.eks} のキーを有効化
findingKey.cause: 'キー ${steps.api.key} が${steps.api.keyState == "Disabled" ? "無効" : "削除予定"}のため API サーバーは起動できません。'
findingKey.evidence.0: 現在 API は${steps.api.inWords.ja}。
findingKey.advice: '実行するとキーを有効化します。変更者と理由を確認してください: ${steps.changes.inWords.ja}。'
finding.fix: ${target.eks} のサポートケースを起票
finding.message: >-
  ${target.eks} の API は${steps.api.inWords.ja}。EKS 上の状態は ${steps.api.status.lowerAscii()} です。
  AWS が報告している問題: ${listed(steps.api.issues + steps.around.awsIssues, "確認できたものはなし")}。
  実行するとサポートケースを起票します。
  許可中のネットワーク（${listed(steps.api.admitted, "パブリックはなし")}。追加は networks で指定）、セキュリティグループ
  ${steps.api.vpc.clusterSecurityGroupId}（network-path-restore）、直近の変更を確認してください: ${steps.changes.inWords.ja}。
before.evidence: 変更前のクラスター
key.title: クラスターの KMS キーを有効化
key.gate: >-
  ${steps.api.key} を有効化しますか（切り戻しなし）？
  現在は${steps.api.keyState == "Disabled" ? "無効" : "削除予定"}で、直近の変更は ${steps.changes.inWords.ja} です。
assert-3.message: API が Tasuki の認証情報を拒否しています。rescueRole を指定し、そのロールでアクセスエントリか aws-auth を修復してください。
finish-2.message: >-
  Tasuki では修復できない原因です。サポートケース: ${steps.support.caseId.orValue("未起票のため、起票してください")}。
  稼働中の Pod は動き続けます。クラスターのセキュリティグループとサブネットを確認してください。利用者に影響があれば multi-cluster-traffic-failover を使ってください。
support.title: AWS サポートにケースを起票
findingAccess.fix: ${target.eks} の API へのアクセスを復旧
findingAccess.cause: 'API は${steps.api.inWords.ja}。許可中のパブリックネットワーク: ${listed(steps.api.admitted, "なし")}。'
findingAccess.advice: '実行時に${size(steps.api.lockedOut) > 0 ? "追加するネットワーク: " + steps.api.lockedOut.join(", ") : "追加するネットワークはありません"}${ params.rescueRole.optMap(role, "。一時的に権限を付与するロール: " + role).orValue("")}。意図的な遮断でないか確認してください。直近の変更: ${steps.changes.inWords.ja}。'
ready.status: '${result.reachable ? "API の失敗しているチェック: " + listed(result.failed, "なし") : "API が応答しません"}'
verified.message: API は ${params.steady} の間 Tasuki に応答しました。ほかのネットワークやユーザーからのアクセスはテストしていません。
