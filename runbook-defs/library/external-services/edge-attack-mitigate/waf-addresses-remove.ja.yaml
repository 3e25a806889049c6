texts: ja
title: AWS WAF の IP セットから指定のアドレスだけを削除
parameters.name: IP セット名
parameters.id: IP セットの ID
parameters.scope: REGIONAL か CLOUDFRONT
parameters.addresses: 削除するアドレス（CIDR）
parameters.region: リージョン。空なら対象のリージョン
remove.title: ${params.addresses.join(", ")} を削除
remove.undo: 実行前も遮断されていませんでした。
