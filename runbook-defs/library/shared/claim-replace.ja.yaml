texts: ja
parameters.namespace: Namespace
parameters.claim: PVC 名
parameters.uid: 現在の PVC の UID
parameters.volume: その PersistentVolume
parameters.like: クラス・モード・サイズ・アクセスモード（空白区切り）
parameters.snapshot: VolumeSnapshot 名
parameters.bytes: 新しい PVC のサイズ
retain.title: PVC の削除後も古いボリュームを保持
retain.undo: 保持したボリュームから失われるものはありません。
remove.title: 古い PVC を削除
free.title: 古いボリュームを再びバインド可能にする
rebind.title: 古いボリュームの PVC を作成
removed.message: ${params.claim} はまだ使用されています。
discard.title: 復元した PVC を、書き込まれた内容ごと削除
discarded.message: ${params.claim} はまだ使用されています。
title: 古いボリュームを残したまま、PVC を VolumeSnapshot または別のボリュームのものに置換
parameters.newVolume: またはバインドする PersistentVolume
create.title: 復元したデータで PVC を再作成
