texts: ja
title: PVC にまだボリュームがあることを確認
parameters.namespace: その Namespace
parameters.claim: その名前
still.message: ${params.claim} にはもうボリュームがありません。
