texts: ja
title: Pod は存在し、まだ隔離されていません
parameters.namespace: Namespace
parameters.pod: Pod の名前
free.message: ${params.pod} は隔離済みです。
suspect.title: Pod を確認
