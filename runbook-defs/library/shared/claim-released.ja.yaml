texts: ja
title: Pod が PVC を解放するまで待機
parameters.namespace: その Namespace
parameters.claim: その名前
unused.title: PVC を使う Pod がないことを確認
unused.status: 'PVC を使っている Pod: ${listed(result.users, "なし")}'
