texts: ja
title: アクセスキーはまだ有効です
parameters.key: キーの ID。一時キーまたは空なら常に成立
assert-1.message: ${params.key} はすでに無効です。このキーで作られたセッションは、ユーザーの全操作を拒否するまで使えます。
