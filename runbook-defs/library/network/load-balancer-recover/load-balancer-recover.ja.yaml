texts: ja
title: ロードバランサーのターゲット異常と 5xx の原因特定
summary: >-
  Application Load Balancer と Network Load Balancer 用です。
  各ターゲットがヘルスチェックに失敗する理由と、5xx をターゲットとロードバランサーのどちらが返しているかを調べます。
  ヘルスチェックに成功しながらエラーの大半を返すターゲットが少数あれば、承認後に登録を解除し（正常なターゲットの 3 分の 1 まで）、エラー率を監視します。
  それ以外の原因は手順を添えて引き継ぎます。
  Kubernetes のターゲットグループはコントローラーが再登録するため変更せず、workload-diagnose に渡す Namespace を示します。
symptoms.1: ALB のターゲットグループに異常なホストがある
symptoms.2: ロードバランサーが 502・503・504 を返す
symptoms.3: ターゲットがヘルスチェックに失敗する
parameters.loadBalancer: 名前、ARN、または CloudWatch の app/NAME/ID
parameters.targetGroup: 対象のターゲットグループ。空ならすべて
parameters.normal: 平常時の 5xx の割合（%）
parameters.steady: エラー率が平常を保つべき時間
parameters.region: リージョン。空なら対象のリージョン
lb.title: ターゲットの状態とエラー数を確認
finding.fix: '${vars.names.join(", ")} の登録を解除'
finding.message: 実行すると ${vars.names.join(", ")} の登録を解除します。
before.evidence: 登録解除前のターゲット
deregister.title: ${vars.names.join(", ")} の登録を解除
deregister.gate: >-
  ${vars.names.join(", ")} の登録を解除しますか？処理中のリクエストは完了でき、負荷はほかのターゲットに移ります。
  解除したターゲットは、Auto Scaling グループや ECS サービスが置き換えることがあります。
register.title: ターゲットを再登録
tracks.title: 登録を解除したターゲットを追跡
calm.title: エラー率が平常に戻るまで確認
calm.status: ${result.finding.ja}
done.message: 現在のエラー率は ${steps.calm.errorPercent} % です。${vars.names.join(", ")} は登録解除のままです。ログを確認してから置き換えるか、aws elbv2 register-targets で再登録してください。
