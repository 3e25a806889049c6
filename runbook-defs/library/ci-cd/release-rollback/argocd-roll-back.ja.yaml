texts: ja
title: Argo CD の Application の切り戻し
summary: 1 回の承認で自動同期を止め、以前の履歴に戻します。prune は行いません。
parameters.namespace: Application の Namespace
parameters.application: Application の名前
parameters.from: 現在の履歴 ID
parameters.to: 戻し先の履歴 ID
parameters.serving: 確認対象のワークロードで稼働中の Pod の数
both.gate: >-
  Application ${params.application} 全体を ${params.from} から ${params.to} に切り戻しますか？
  自動同期は停止したままになります。スキーマのバージョンとイメージの確認対象は、1 つのワークロードの直前のリビジョンだけです。Application
  内のほかのワークロードや、それより古いリリースは未確認です。
  影響を受ける稼働中の Pod: ${params.serving.hasValue() ? string(params.serving.orValue(0)) + " 個（確認したワークロード）と、" : ""}変更されるすべてのワークロードの Pod。新しい Pod の事前確認はなく、保護は各ワークロードの更新戦略だけです。
pause.title: Argo CD の自動同期を停止
back.title: 以前のリリースをデプロイ
both.title: Application を切り戻し
forward.title: 切り戻し前のリリースを再デプロイ
