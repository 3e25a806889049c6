texts: ja
title: EBS スナップショットの取得
summary: 取得時点はすぐ確定するため、完了は待ちません。スナップショットは削除するまで残ります。
parameters.id: EBS ボリュームの ID
take.title: スナップショットを取得
