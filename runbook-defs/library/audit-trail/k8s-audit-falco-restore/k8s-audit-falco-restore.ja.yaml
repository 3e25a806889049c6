texts: ja
title: クラスターの監査ログと Falco の復旧
summary: 承認後に、EKS のコントロールプレーンのログを再び有効にして CloudWatch Logs に監査イベントが届くのを待ち、Falco の Pod に異常があれば再起動します。どちらも切り戻しません。停止中の出来事は記録されていません。原因の究明、Falco のルールと出力、アラート到達の試験、GuardDuty エージェント（eks-addon-recover）は手動で対応します。CloudTrail Lake は新規受付を終了しているため、CloudTrail のイベント履歴を読みます。
symptoms.1: Kubernetes の監査ログが止まった
symptoms.2: コントロールプレーンのログが無効にされた
symptoms.3: Falco が停止している
symptoms.4: ランタイムのアラートが届かない
parameters.logs: 有効であるべきログ（api、audit、authenticator、controllerManager、scheduler から選択）
parameters.namespace: Falco の Namespace
parameters.falco: その DaemonSet
named.message: tasuki.yml で ${target.name} の eks-name を設定してください。
well.message: ログは有効で、Falco は ${steps.it.ready} 台のノードで稼働しています。ノードがそれより多い場合は ${params.namespace}/${params.falco} の nodeSelector と toleration を、アラートが届かない場合は falcosidekick を確認してください。
finding.fix: ${target.name} の監査を復旧
finding.cause: ${target.name} の監査に欠落があります。
finding.evidence.0: '無効なログ: ${listed(steps.it.off, "なし")}。'
finding.evidence.1: '${steps.it.wanted == 0 ? "Falco の Pod はありません" : "Ready の Falco の Pod: " + string(steps.it.ready) + " / " + string(steps.it.wanted)}。'
finding.advice: '実行するとログを有効にし、Pod に異常があれば Falco を再起動します。誰の操作かを確認し、心当たりがなければ compromised-identity-contain を使ってください。クラスターへの変更: ${listed(steps.changes.changes, steps.changes.inWords.ja)}。'
before.evidence: 変更前のクラスターのログ設定
enable.title: ログを有効化
enable.gate: ${target.name} のログ ${steps.it.off.join(", ")} を有効にしますか？CloudWatch Logs の料金がかかります。
enable.undo: Tasuki がログを無効にすることはありません。
arrives.title: 監査イベントの到着を確認
restart.title: Falco を再起動
restart.gate: Falco の Pod は ${steps.it.wanted} 個中 ${steps.it.ready} 個だけが Ready です。残りを入れ替えますか？Ready の Pod はそのままです。
restart.undo: 再起動は取り消せません。
watching.title: Falco が全対象ノードで稼働していることを確認
mended.message: 'ログは有効で、Falco の Pod に異常はありません。Falco のアラートが届くかはテストしていません。現在までの記録の欠落を CSIRT に報告してください。開始時刻の手がかりとなるクラスターへの変更: ${listed(steps.changes.changes, steps.changes.inWords.ja)}。'
arrives.status: '${result.count > 0 ? "監査イベントが届きました" : "実行の開始後、監査イベントは届いていません"}'
watching.status: Pod ${result.replicas} 個中 ${result.readyReplicas} 個が Ready
