texts: ja
title: コミットのデプロイを待機
summary: 自動同期のない Application は argocd-sync-recover で同期します。上書きされる内容について承認を求めます。
parameters.kind: Application、Kustomization、HelmRelease のいずれか
parameters.namespace: その Namespace
parameters.name: その名前
parameters.byItself: 新しいコミットを自動でデプロイする
parameters.repository: tasuki.yml のリポジトリ
parameters.base: デプロイ対象のブランチ
parameters.commit: コミットのハッシュ
fetched.title: Argo CD がコミットを取得したことを確認
fetched.status: ${result.summary.ja}
sync.title: Application を同期
deployed.title: ${params.kind} ${params.name} がコミットをデプロイしたことを確認
deployed.status: ${result.summary.ja}
