texts: ja
title: VolumeSnapshot または EBS スナップショットの確認
parameters.namespace: VolumeSnapshot の Namespace
parameters.snapshot: 名前、または snap-ID
