texts: ja
title: Pod がまだノード・クォータ・オートスケーラーを待っている
parameters.namespace: Namespace
waits.message: ${params.namespace} に待機中の Pod はもうありません。
