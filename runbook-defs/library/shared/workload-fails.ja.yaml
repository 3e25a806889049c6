texts: ja
title: ワークロードにまだ異常な Pod があります
parameters.namespace: Namespace
parameters.workload: ワークロードの種類と名前
parameters.quiet: この時間内の再起動を異常と見なす
parameters.evictions: Evicted の Pod も数える
fails.message: ${steps.latest.workload} に異常な Pod はもうありません。
