texts: ja
title: PVC が未バインド、または Pod がまだ待っている
parameters.namespace: Namespace
parameters.claim: PVC 名
stuck.message: ${params.claim} はバインド済みで、待っている Pod はもうありません。
