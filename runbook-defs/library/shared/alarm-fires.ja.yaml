texts: ja
title: CloudWatch アラームは OK に戻っていません
parameters.alarm: アラーム名。空なら常に成立
parameters.region: リージョン。空なら対象のリージョン
assert-1.message: アラーム ${params.alarm} は OK に戻りました。
