texts: ja
title: Argo CD のデプロイ履歴の確認
parameters.namespace: Application の Namespace
parameters.application: Application の名前
idle.message: ${params.application} は同期中か、一度も同期されていません。完了を待つか、同期を中止してください。
