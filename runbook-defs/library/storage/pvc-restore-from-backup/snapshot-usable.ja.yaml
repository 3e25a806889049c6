texts: ja
title: スナップショットがまだ復元可能
parameters.namespace: VolumeSnapshot の Namespace
parameters.snapshot: 名前、または snap-ID
parameters.at: 取得時刻。空なら問わない
usable.message: ${params.snapshot} は使用できなくなりました。
same.message: ${params.snapshot} は同じ名前の別のスナップショットに置き換わりました。この実行を中止し、やり直してください。
