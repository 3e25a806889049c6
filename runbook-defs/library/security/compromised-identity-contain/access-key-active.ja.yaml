texts: ja
title: アクセスキーはまだ有効です
parameters.key: キーの ID。一時キーまたは空なら常に成立
assert-1.message: ${params.key} はすでに無効ですが、このキーで作られたセッションはまだ使えます。ユーザーの全操作を拒否するには、denyAll=true で compromised-identity-contain を開始してください。
