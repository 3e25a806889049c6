texts: ja
title: 診断で引き続き原因が見つかる
parameters.namespace: Namespace
parameters.workload: 障害の対象の種類と名前。空なら Namespace 全体
found.message: ${params.namespace} では原因が見つからなくなりました。アラートの解消を確認してください。
latest.title: 再診断
