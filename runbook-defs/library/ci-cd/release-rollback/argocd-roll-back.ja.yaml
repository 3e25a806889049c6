texts: ja
title: Argo CD の Application の切り戻し
summary: 1 回の承認で自動同期を止め、以前の履歴に戻します。prune は行いません。一時停止は別の実行が終了させます。
parameters.namespace: Application の Namespace
parameters.application: Application の名前
parameters.from: 現在の履歴 ID
parameters.to: 戻し先の履歴 ID
parameters.serving: 確認対象のワークロードで稼働中の Pod の数
parameters.later: 一緒に取り消される、後続の同期のコミット
parameters.object: 問題のあるオブジェクト
parameters.fix: Git での修正内容（git.trace が返す JSON）。なければ空
parameters.steady: 1m 未満なら、Git を 1 分ごとではなく 5 秒ごとに確認する
both.gate: >-
  Application ${params.application} 全体を履歴 ID ${params.from} から ${params.to} に切り戻しますか？
  一緒に取り消される後続の同期: ${listed(params.later, "なし")}。自動同期は一時停止し、Git から障害の原因がなくなり、同期でほかの手作業の変更が上書きされなければ、再承認なしで再開します。スキーマのバージョンとイメージの確認対象は、1 つのワークロードの直前のリビジョンだけです。Application
  内のほかのワークロードや、それより古いリリースは未確認です。
  影響を受ける稼働中の Pod: ${params.serving.hasValue() ? string(params.serving.orValue(0)) + " 個（確認したワークロード）と、" : ""}変更されるすべてのワークロードの Pod。新しい Pod の事前確認はなく、保護は各ワークロードの更新戦略だけです。
pause.title: Argo CD の自動同期を停止
back.title: 以前のリリースをデプロイ
both.title: Application を切り戻し
forward.title: 切り戻し前のリリースを再デプロイ
