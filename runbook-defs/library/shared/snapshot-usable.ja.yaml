texts: ja
title: スナップショットがまだ復元可能
parameters.namespace: VolumeSnapshot の Namespace
parameters.snapshot: 名前、または snap-ID
usable.message: ${params.snapshot} は使用できなくなりました。
