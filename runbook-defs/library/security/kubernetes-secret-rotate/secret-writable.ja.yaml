texts: ja
title: Secret に新しい値を設定できることを確認
parameters.namespace: その Namespace
parameters.secret: その名前
free.message: ${params.secret} は変更不可になったか、コントローラーの管理下に入りました。
