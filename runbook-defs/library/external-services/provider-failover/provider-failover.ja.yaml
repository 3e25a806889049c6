texts: ja
title: アプリケーションを予備のプロバイダーへ切り替え
summary: >-
  決済やメールなどのプロバイダーを ConfigMap のキーで選ぶ Deployment が対象です。切り替え先が応答していれば、承認後にキーを変更し、Pod を再起動します。
  自動では切り戻しません。戻すには元の値を指定して再実行します。Secret やフィーチャーフラグのサービスにある設定・切り替え先の認証情報と上限・
  処理中だったリクエストは手動で対応します。予備のプロバイダーがない場合は third-party-outage-degrade を使います。
symptoms.1: 予備のプロバイダーにフェイルオーバーしたい
symptoms.2: 決済代行やメール配信を副系のベンダーに切り替えたい
symptoms.3: 代替手段のある SaaS の障害
parameters.namespace: Namespace
parameters.deployment: プロバイダーを呼び出す Deployment
parameters.configMap: 切り替え設定のある ConfigMap
parameters.key: プロバイダーを指定するキー
parameters.to: 切り替え先を表す値
parameters.toUrl: 切り替え先のヘルスチェック URL
parameters.fromUrl: 使用中のプロバイダーのヘルスチェック URL。応答すれば切り替えない
parameters.paused: ワークロードを管理する GitOps ツールやオペレーターを停止済み
parameters.steady: Pod が正常であり続けるべき時間
parameters.trial: 稼働中の Pod を入れ替える前に、新しい Pod が Ready を保つべき時間
parameters.permanent: 元に戻す場合など、このまま残す切り替え。リマインドしません
before.evidence: 切り替え前の ConfigMap
isSwitch.message: ${params.configMap} に ${params.key} の値がないか、${params.deployment} がそれを参照していません。
well.message: ${params.key} は ${steps.before.value} です。すでに切り替え済みか、このプロバイダーは応答しています。
noHeir.message: >-
  ${params.to} も応答しません（${steps.other.says}）。自社側の問題かもしれません。DNS・NAT・送信ルールを確認してください。
  その間の処理を保留するには third-party-outage-degrade を使います。
finding.message: >-
  ${params.deployment} は ${steps.before.value} を使用中で、${params.to} は応答しています。実行すると切り替えて ${steps.app.desired} 個の Pod を再起動します。
  ${params.to} の認証情報と上限が十分か、ほかに ${params.configMap} を参照するものがないかを確認してください。
unmanaged.message: ${steps.app.managedBy.tool} がキーを元に戻します。管理元で切り替えるか、停止してから paused を指定してください。
switch.gate: >-
  ${params.deployment} を ${steps.before.value} から ${params.to} に切り替え、${steps.app.desired} 個の Pod を再起動しますか？
  ${params.configMap} を参照するものはすべて影響を受けます。一方でタイムアウトし、もう一方で再試行されたリクエストは二重に処理されることがあります。
point.title: ${params.key} を ${params.to} に変更
pointBack.title: キーを元に戻す
restartBack.title: 元の値で Pod を再起動
restart.title: Pod を再起動
restart.undo: キーを戻した後にもう一度再起動します。
switched.message: >-
  ${params.deployment} を ${params.to} に切り替えました。${steps.harm.summary.ja}両プロバイダーの記録を照合してください。
  戻すには to=${steps.before.value} と permanent=true を指定して再実行します。
