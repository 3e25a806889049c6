texts: ja
title: PVC、それを待つ Pod、ボリュームのアタッチ先の確認
parameters.namespace: Namespace
parameters.claim: PVC 名
