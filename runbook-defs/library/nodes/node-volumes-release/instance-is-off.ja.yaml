texts: ja
title: EC2 上でインスタンスは停止または終了しています
parameters.instance: インスタンス ID
assert-1.message: ${params.instance} はまだ動作しており、ボリュームに書き込んでいる可能性があります。
