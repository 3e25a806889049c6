texts: ja
title: 期限が近く、方針が未決定の Savings Plans と EC2 リザーブドインスタンスの確認
parameters.within: この時間内に終了するものが対象。直近 1 週間に終了したものも含む
parameters.region: リザーブドインスタンスのリージョン。空なら対象のリージョン
