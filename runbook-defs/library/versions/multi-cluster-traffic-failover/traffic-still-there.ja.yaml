texts: ja
title: 移行元のレコードにまだ重みがある
parameters.zone: ホストゾーン ID
parameters.name: DNS 名
parameters.type: レコードタイプ
parameters.from: セット識別子
there.message: ${params.from} にはもうトラフィックが流れていません。
