texts: ja
title: リリースは切り戻されておらず、自然復旧もしていません
parameters.namespace: Namespace。Application では空でもよい
parameters.workload: ワークロードの種類と名前
parameters.toRevision: 戻し先のリビジョン。0 なら 1 つ前のリリース
parameters.onlyIfStuck: ロールアウトが完了したら何もしない
out.message: ${steps.latest.workload} は切り戻し済みです。
stuck.message: ${steps.latest.workload} のロールアウトは完了しました。
latestRelease.message: ${steps.latest.workload} は、その後のリリースのロールアウトが完了しています。
