texts: ja
title: 実行開始後、シークレットはまだローテーションされていません
parameters.secret: 名前または ARN。空なら常に成立
parameters.region: リージョン。空なら対象のリージョン
assert-1.message: ${params.secret} はすでにローテーションされました。利用側を再起動し、古い値が拒否されることを確認してください。
