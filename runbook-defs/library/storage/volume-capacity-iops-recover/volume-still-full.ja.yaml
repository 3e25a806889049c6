texts: ja
title: ボリュームの空きはまだ不足しています
parameters.volume: NAMESPACE/PVC名、または EBS ボリュームか EFS の ID
parameters.full: 容量不足と見なす使用率（%）
full.message: ${params.volume} の使用率は ${steps.latest.percent} % で、余裕があります。
