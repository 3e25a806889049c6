texts: ja
title: Argo CD はその後デプロイしていません
parameters.namespace: Application の Namespace
parameters.application: Application の名前
parameters.id: この実行が確認した最新の履歴 ID
same.message: その後 Argo CD が ${params.application} を再度デプロイしました。診断し直してください。
