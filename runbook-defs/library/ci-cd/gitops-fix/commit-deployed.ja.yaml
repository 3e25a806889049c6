texts: ja
title: コミットのデプロイを待機
summary: 自動同期のない Application は argocd-sync-recover で同期します。上書きされる内容について承認を求めます。コミットを含まない同期が 1 分を超えて妨げている場合は、その同期を中止するか確認します。
parameters.kind: Application、Kustomization、HelmRelease のいずれか
parameters.namespace: その Namespace
parameters.name: その名前
parameters.byItself: 新しいコミットを自動でデプロイする
parameters.repository: tasuki.yml のリポジトリ
parameters.base: デプロイ対象のブランチ
parameters.commit: コミットのハッシュ
parameters.below: それが親の場合、コミットの対象となる Application の Namespace と名前
parameters.object: コミットが修正するオブジェクト
fetched.title: ${params.kind} ${params.name} がコミットを取得したことを確認
fetched.status: ${result.summary.ja}
blocked.title: 実行中の同期がコミットを妨げている
blocked.gate: コミットを妨げている実行中の同期を中止しますか？${steps.fetched.summary.ja}
idle.title: ほかの同期が終わるまで待機
idle.status: ${result.summary.ja}
sync.title: Application を同期
deployed.title: ${params.kind} ${params.name} がコミットをデプロイしたことを確認
deployed.status: ${result.summary.ja}
