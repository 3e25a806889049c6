texts: ja
title: EKS クラスターの API の復旧
summary: >-
  変更は AWS の API だけで行います。
  承認後に、KMS キーの有効化、指定ネットワークの許可、ロールへの 1 時間の管理者権限付与を行います。キーとネットワークの変更は残ります。
  それ以外の原因では承認なしで AWS サポートにケースを起票します。
  Webhook・過負荷・サブネット削除・別 AZ や別クラスターへの退避は手動で対応します。
symptoms.1: kubectl がタイムアウトする
symptoms.2: API サーバーが応答しない
symptoms.3: クラスターから締め出された
parameters.networks: パブリックエンドポイントに到達すべきネットワーク
parameters.rescueRole: 誰も認証できない場合に管理者にするロール
parameters.rescueFor: そのロールに権限を付与する時間
parameters.steady: 最後に API が正常を保つべき時間
assert-1.message: tasuki.yml で ${target.name} の eks-name を設定してください。
assert-2.message: ネットワークは /16（IPv6 は /48）より広くできません。
finish-1.message: >-
  API は Tasuki に応答し、EKS も問題を報告していません。
  許可中のパブリックネットワークは [${steps.api.admitted.join(", ")}] です。
  締め出されている場合は networks か rescueRole を指定してください。
  それ以外は Webhook・APIService・高負荷なクライアントを確認してください。
findingKey.message: >-
  キー ${steps.api.key} が ${steps.api.keyState} のため API サーバーは起動できません（/readyz: ${steps.api.readyz}）。
  実行するとキーを有効化します。
  変更者と理由を確認してください: ${steps.changes.latest}。
finding.message: >-
  ${target.eks} は ${steps.api.status}、/readyz は ${steps.api.readyz} です。
  AWS が報告している問題: [${(steps.api.issues + steps.around.awsIssues).join(", ")}]。
  実行するとサポートケースを起票します。
  許可中のネットワーク [${steps.api.admitted.join(", ")}]（追加は networks で指定）、セキュリティグループ
  ${steps.api.vpc.clusterSecurityGroupId}（network-path-restore）、直近の変更を確認してください: ${steps.changes.latest}。
before.evidence: 変更前のクラスター
key.title: クラスターの KMS キーを有効化
key.gate: >-
  ${steps.api.key} を有効化しますか（切り戻しなし）？
  現在は ${steps.api.keyState} で、直近の変更は ${steps.changes.latest} です。
admit.title: 既存の許可にネットワークを追加
admit.gate: ${target.name} のパブリックエンドポイントを ${steps.api.lockedOut.join(", ")} に開放しますか？設定は実行後も残ります。
untouched.message: エンドポイントがこの実行の設定と異なります。${steps.api.lockedOut.join(", ")} が許可されていれば手動で削除してください。
assert-3.message: API が Tasuki の認証情報を拒否しています。rescueRole を指定し、そのロールでアクセスエントリか aws-auth を修復してください。
finish-2.message: 'Tasuki では修復できない原因です。サポートケース: ${steps.support.caseId.orValue(''-'')}。'
close.title: 許可するネットワークを元に戻す
support.title: AWS サポートにケースを起票
findingAccess.message: >-
  API が許可しているネットワークは [${steps.api.admitted.join(", ")}] です（/readyz: ${steps.api.readyz}）。
  実行するとネットワーク [${steps.api.lockedOut.join(", ")}] を追加し、ロール [${params.rescueRole.orValue("")}] に一時的な権限を付与します。
  意図的な遮断でないか確認してください。直近の変更: ${steps.changes.latest}。
