texts: ja
title: プロキシの設定が古い Deployment の再起動
parameters.namespace: Namespace
parameters.name: Deployment の名前
parameters.steady: 正常な状態を保つべき時間
finding.fix: ${vars.workload} を再起動
finding.message: >-
  ${vars.workload} の Pod は ${steps.app.desired} 個中 ${steps.app.available}
  個が利用可能です。実行すると再起動します。 istioctl proxy-status か linkerd check --proxy
  を確認してください。
restart.gate: プロキシに設定を読み直させるため、${vars.workload} を再起動しますか？
restart.undo: 再起動は取り消せません。
restart.title: Pod とプロキシを再起動
proof.title: Pod 1 個とそのプロキシのログを保全
app.title: Deployment を確認
healthy.title: 新しい Pod が正常であることを確認
