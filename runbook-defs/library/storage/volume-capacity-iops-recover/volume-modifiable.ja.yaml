texts: ja
title: ボリュームに進行中の変更はありません
parameters.id: EBS ボリュームの ID
idle.message: ${params.id} は変更中です（${steps.modifications.open[0]} %）。完了まで次の変更はできません。
