texts: ja
title: コミットのデプロイを妨げている同期を中止
summary: Argo CD は、同期の実行中は次の同期を開始しません。問題のあるリリースを待つ同期は、終わらないことがあります。指定された同期だけを中止します。次の同期にコミットが含まれるように、先にコミットが届くのを待ちます。
parameters.syncs: gitops.status が返す同期の一覧
parameters.kind: Application、Kustomization、HelmRelease のいずれか
parameters.namespace: その Namespace
parameters.name: その名前
parameters.repository: tasuki.yml のリポジトリ
parameters.base: デプロイ対象のブランチ
parameters.commit: コミットのハッシュ
parameters.below: それが親の場合、コミットの対象となる Application の Namespace と名前
parameters.object: コミットが修正するオブジェクト
fetch.title: 新しいコミットを取得させる
turn.title: 残る妨げがこの同期だけになるまで待機
turn.status: ${result.summary.ja}
terminate.title: コミットを妨げている同期を中止
terminate.undo: 次の同期がその代わりになります。
