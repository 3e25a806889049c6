texts: ja
title: 自動同期が一時停止中のままであること
parameters.namespace: Application の Namespace
parameters.application: Application の名前
paused.message: ${params.application} の自動同期は、もう一時停止されていません。
